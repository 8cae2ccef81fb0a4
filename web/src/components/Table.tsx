// No table library is used, because one would exceed the size budget of a page.
import { ArrowDown, ArrowUp, ChevronsUpDown, Download } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import { count } from "../amount.ts";
import { csvText, downloadText, textCell } from "../download.ts";
import { language } from "../language.ts";
import type { LoadedList } from "../loaded_list.ts";
import { Answer } from "./Answer.tsx";
import { Button } from "./Button.tsx";
import { EmptyState } from "./EmptyState.tsx";
import { TextInput } from "./Field.tsx";
import { usePaged } from "./Pager.tsx";
import { useIsPhone } from "./screen.ts";
import { type Column, type Sorting, textOf, useArranged } from "./table_rows.ts";
import { words } from "./words.ts";

export type { Column };

export interface TableProps<Row> {
  readonly caption: ComponentChildren;
  /** The first column identifies the row. */
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  /** Set if `rows` is only the start of the list. Called when paging, filtering, sorting or the download needs more. */
  readonly more?: (() => void) | undefined;
  /** Receives the rows of the current page, for details that are loaded only for these. */
  readonly onShown?: (rows: readonly Row[]) => void;
  /** A footer with one cell per column. It covers all rows, so it is hidden while they are filtered. */
  readonly total?: readonly ComponentChildren[];
  /** Adds a CSV download of all rows, with this file name and no extension. */
  readonly file?: string | undefined;
  /** The content of the CSV file, if it has other columns than the table. */
  readonly csv?: () => string | Promise<string>;
  /** For a file whose released form is English: the same in Chinese, which a Chinese page offers beside it. */
  readonly chineseCsv?: () => string;
  /** A message, or an <EmptyState>, for a table without rows. */
  readonly empty?: ComponentChildren;
  readonly actions?: ComponentChildren;
  readonly pageSize?: number;
  /** Required if cells contain inputs. */
  readonly rowKey?: (row: Row) => string;
}

/** Pages, sorts and filters its rows. On a phone, a row of more than two cells becomes a list. */
export function Table<Row>(props: TableProps<Row>) {
  const isPhone = useIsPhone();
  const {
    caption,
    columns,
    rows,
    more,
    total,
    file,
    csv,
    chineseCsv,
    empty = words().noEntries,
    actions,
    rowKey,
  } = props;
  const isWide = columns.filter(({ isMinor }) => !isMinor).length > 2;
  const pageSize = props.pageSize ?? (isPhone && isWide ? 6 : 20);
  const [filter, setFilter] = useState("");
  const [sorting, setSorting] = useState<Sorting>();
  const [isSaving, setSaving] = useState(false);
  const { matching, isCurrent } = useArranged(rows, columns, filter, sorting);
  const { items, pager, isLast } = usePaged(
    matching,
    pageSize,
    JSON.stringify([filter, sorting]),
    Boolean(more),
  );
  const isLoading = Boolean(more && (isLast || sorting || isSaving));
  const name = useId();
  const say = words();
  const isLong = rows.length > Math.min(pageSize, 10) && columns.some(textOf);
  const save = async () =>
    downloadText(`${file}.csv`, "text/csv", await (csv?.() ?? csvWithNames(columns, rows)));
  useEffect(() => {
    if (isLoading && isCurrent) more?.();
  }, [isLoading, isCurrent, more]);
  useEffect(() => {
    if (!isSaving || more) return;
    setSaving(false);
    void save();
  }, [isSaving, more]);
  useEffect(() => props.onShown?.(items), [items[0], items.at(-1), items.length, matching]);
  // The roles are explicit because browsers drop them when a table is laid out as blocks.
  // biome-ignore-start lint/a11y/noRedundantRoles: see above
  const cell = (column: Column<Row>, content: ComponentChildren) => (
    <td role="cell" data-title={column.title} class={classOf(column)}>
      <div>{content}</div>
    </td>
  );
  return (
    <figure class="table card">
      <figcaption class="spread">
        <h2 id={name}>{caption}</h2>
        <div class="actions">
          {(isLong || filter) && (
            <TextInput
              aria-label={say.filter}
              placeholder={say.filter}
              maxLength={200}
              value={filter}
              onText={setFilter}
            />
          )}
          {actions}
          {file && rows.length > 0 && chineseCsv && language() === "zh" && (
            <Button icon={Download} onClick={() => downloadText(`${file}-zh.csv`, "text/csv", chineseCsv())}>
              {say.chineseCsv}
            </Button>
          )}
          {file && rows.length > 0 && (
            <Button icon={Download} label={say.download} onClick={more ? () => setSaving(true) : save}>
              CSV
            </Button>
          )}
        </div>
      </figcaption>
      {filter && !more && <p class="quiet">{say.matching(count(matching.length), count(rows.length))}</p>}
      {isLoading && (
        <p class="loading" role="status">
          {say.loadingRows(count(rows.length))}
        </p>
      )}
      {rows.length === 0 && !more && (typeof empty === "string" ? <EmptyState title={empty} /> : empty)}
      {items.length > 0 && (
        <table role="table" aria-labelledby={name} class={isWide ? "wide" : undefined}>
          <thead role="rowgroup">
            <tr role="row">
              {columns.map((column, index) => {
                const order = sorting?.column === index ? sorting.order : undefined;
                const next = order === "ascending" ? "descending" : "ascending";
                const sort = () =>
                  setSorting(order === "descending" ? undefined : { column: index, order: next });
                const Icon = order ? sortIcons[order] : ChevronsUpDown;
                return (
                  <th role="columnheader" scope="col" class={classOf(column)} aria-sort={order}>
                    {isLong && textOf(column) ? (
                      <button type="button" class="link" onClick={sort}>
                        {column.title} <Icon />
                      </button>
                    ) : (
                      column.title
                    )}
                  </th>
                );
              })}
            </tr>
          </thead>
          <tbody role="rowgroup">
            {items.map((row) => (
              <tr role="row" key={rowKey?.(row)}>
                {columns.map((column) => cell(column, column.show(row)))}
              </tr>
            ))}
          </tbody>
          {total && !filter && (
            <tfoot role="rowgroup">
              <tr role="row">{columns.map((column, index) => cell(column, total[index]))}</tr>
            </tfoot>
          )}
        </table>
      )}
      {pager}
    </figure>
  );
  // biome-ignore-end lint/a11y/noRedundantRoles: see above
}

type LoadedProps<Row> = Omit<TableProps<NoInfer<Row>>, "rows"> & {
  of: LoadedList<Row>;
  isOptional?: boolean;
};

/** Shows the error or loading indicator of its rows. An optional table is omitted while it has none. */
export function LoadedTable<Row>({ of, isOptional, ...table }: LoadedProps<Row>) {
  return (
    <Answer of={of} isPart>
      {(rows) => (rows.length > 0 || !isOptional) && <Table {...table} rows={rows} more={of.more} />}
    </Answer>
  );
}

const sortIcons = { ascending: ArrowUp, descending: ArrowDown };

const classOf = <Row,>({ figures, isMinor }: Column<Row>) =>
  `${figures ? "figures" : ""} ${isMinor ? "minor" : ""}`;

async function csvWithNames<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): Promise<string> {
  const further = columns.flatMap(({ csv, moreCsv }) => (csv && moreCsv) || []);
  const cellsOf = (row: Row) =>
    Promise.all(further.map(async ([, cell]) => textCell((await cell(row)) ?? "")));
  const added = [further.map(([heading]) => heading), ...(await Promise.all(rows.map(cellsOf)))];
  return csvText(csvRows(columns, rows).map((line, at) => [...line, ...(added[at] ?? [])]));
}

export function csvRows<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string[][] {
  const saved = columns.filter((column) => column.csv);
  const cell = ({ csv, figures }: Column<Row>, row: Row) => {
    const text = csv?.(row) ?? "";
    return figures ? text : textCell(text);
  };
  return [
    saved.map(({ heading, title }) => heading ?? title),
    ...rows.map((row) => saved.map((column) => cell(column, row))),
  ];
}
