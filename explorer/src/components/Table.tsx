import type { ComponentChildren } from "preact";
import { useId, useState } from "preact/hooks";
import { count } from "../amount.ts";
import { csvText, downloadText, textCell } from "../download.ts";
import { words } from "./words.ts";

export interface Column<Row> {
  readonly title: string;
  readonly show: (row: Row) => ComponentChildren;
  /** Figures stand at the right, so that their digits are aligned. */
  readonly figures?: boolean;
  /** The cell in the CSV file; without it the column is not there. */
  readonly csv?: (row: Row) => string;
}

interface Props<Row> {
  readonly caption: ComponentChildren;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  /** A last row, a cell for each column. */
  readonly total?: readonly ComponentChildren[];
  /** The name of the CSV file without its ending; none without it. */
  readonly file?: string;
  /** The content of the CSV file, if it has other columns than the table. */
  readonly csv?: () => string;
  /** What stands in the place of rows when there are none. */
  readonly empty?: string;
  /** How many rows stand there before somebody asks for more. */
  readonly atFirst?: number;
}

/** A browser stands still while it draws ten thousand rows, so more come in steps; the CSV file has all. */
const mostAtFirst = 200;
const timesMore = 5;

/**
 * Rows to compare; the first column names the row. On a phone a row of more than two cells stands as lines of its own,
 * below its name, with a title before each cell.
 */
export function Table<Row>({
  caption,
  columns,
  rows,
  total,
  file,
  csv,
  empty,
  atFirst = mostAtFirst,
}: Props<Row>) {
  const side = (column: Column<Row> | undefined) => (column?.figures ? "figures" : undefined);
  const [most, setMost] = useState(atFirst);
  const name = useId();
  const shown = rows.slice(0, most);
  const save = () => downloadText(`${file}.csv`, "text/csv", csv?.() ?? csvOf(columns, rows));
  if (rows.length === 0 && empty) {
    return (
      <figure class="table">
        <figcaption>{caption}</figcaption>
        <p class="quiet">{empty}</p>
      </figure>
    );
  }
  // The caption stands outside, since a table may not have links in its own. The roles are named because browsers forget
  // them for tables that a style sheet lays out as blocks.
  return (
    <figure class="table">
      {/* biome-ignore-start lint/a11y/noRedundantRoles: see above */}
      <figcaption id={name}>{caption}</figcaption>
      <table role="table" aria-labelledby={name} class={columns.length > 2 ? "wide" : undefined}>
        <thead role="rowgroup">
          <tr role="row">
            {columns.map((column) => (
              <th key={column.title} role="columnheader" scope="col" class={side(column)}>
                {column.title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody role="rowgroup">
          {shown.map((row) => (
            <tr role="row">
              {columns.map((column) => (
                <td key={column.title} role="cell" data-title={column.title} class={side(column)}>
                  {column.show(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        {total && rows.length > 0 && (
          <tfoot role="rowgroup">
            <tr role="row">
              {total.map((cell, at) => (
                <td role="cell" data-title={columns[at]?.title} class={side(columns[at])}>
                  {cell}
                </td>
              ))}
            </tr>
          </tfoot>
        )}
      </table>
      {/* biome-ignore-end lint/a11y/noRedundantRoles: see above */}
      {shown.length < rows.length && (
        <p>
          {words().first(count(shown.length), count(rows.length))}{" "}
          <button type="button" onClick={() => setMost(most * timesMore)}>
            {words().showMore}
          </button>
        </p>
      )}
      {file && rows.length > 0 && (
        <p class="table-download">
          <button type="button" onClick={save}>
            {words().download}
          </button>
        </p>
      )}
    </figure>
  );
}

function csvOf<Row>(columns: readonly Column<Row>[], rows: readonly Row[]): string {
  const saved = columns.filter((column) => column.csv);
  const cell = ({ csv, figures }: Column<Row>, row: Row) => {
    const text = csv?.(row) ?? "";
    return figures ? text : textCell(text);
  };
  return csvText([
    saved.map(({ title }) => title),
    ...rows.map((row) => saved.map((column) => cell(column, row))),
  ]);
}
