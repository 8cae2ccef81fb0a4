// A table as a person sees it (docs/reference/tables.md). Every reader of tables starts here.
import { shiftedDecimal } from "./cell_amount.ts";
import { dateText } from "./number_format.ts";
import type { TableOptions } from "./options.ts";
import { Reading, rowList, type SkipReason } from "./reading.ts";
import { checkLimit, excerpts, Refusal } from "./refusal.ts";
import { type Cell, cellAt, emptyCell, paddedText, type Row, type Table } from "./table.ts";
import { normalized } from "./vocabulary.ts";

export interface Sheet extends Table {
  /** Only the rows to read. A merged cell is repeated in each of its rows. */
  readonly rows: Row[];
  /** Hidden, struck through, or skipped on request. */
  readonly omitted: readonly Row[];
  /** By row number, the columns that repeat a merged cell. */
  readonly merged: ReadonlyMap<number, readonly number[]>;
  readonly reading: Reading;
  /** These are set by `withHeadings`, which leaves only the rows below the headings in `rows`. */
  readonly titles: readonly Row[];
  /** Its number is 0 if there are no headings. */
  readonly headings: Row;
  /** By column: the other texts of a heading with several rows. */
  readonly remarks: readonly (readonly string[] | undefined)[];
}

export const isMerged = ({ merged }: Pick<Sheet, "merged">, row: Row, column: number): boolean =>
  merged.get(row.number)?.includes(column) ?? false;

/** "#3" for a column without a heading. */
export const headingAt = (headings: Row, column: number): string =>
  cellAt(headings, column).text || `#${column + 1}`;

const ownCells = (sheet: Pick<Sheet, "merged">, row: Row): Cell[] =>
  row.cells.filter(({ text }, at) => text && !isMerged(sheet, row, at));

/** The normalized texts of the filled cells, without repetitions of merged ones. */
export const ownTexts = (sheet: Sheet, row: Row): string[] =>
  ownCells(sheet, row).map(({ text }) => normalized(text));

function repeatMergedCells({ rows: written, merges = [] }: Table): Pick<Sheet, "rows" | "merged"> {
  const merged = new Map<number, number[]>();
  if (merges.length === 0) return { rows: written, merged };
  const rows = written.map((row) => ({ ...row, cells: [...row.cells] }));
  const positions = new Map(rows.map(({ number }, at) => [number, at]));
  let cells = 0;
  let characters = 0;
  for (const { firstRow, lastRow, firstColumn } of merges) {
    let at = positions.get(firstRow) ?? rows.length;
    const first = cellAt(rows[at], firstColumn);
    for (let row = rows[++at]; row && row.number <= lastRow; row = rows[++at]) {
      cells += Math.max(firstColumn + 1 - row.cells.length, 0) + 1;
      characters += first.text.length;
      checkLimit("cells", cells);
      checkLimit("unpacked_bytes", characters);
      while (row.cells.length < firstColumn) row.cells.push(emptyCell);
      row.cells[firstColumn] = first;
      merged.set(row.number, [...(merged.get(row.number) ?? []), firstColumn]);
    }
  }
  return { rows, merged };
}

/** Hidden rows about which the user has not decided set `fault`. */
export function visibleSheet(table: Table, { skipRows, hidden_rows }: TableOptions): Sheet {
  const reading = new Reading();
  if (table.encoding && table.encoding !== "utf-8") reading.add("encoding", normalized(table.encoding));
  const filled = repeatMergedCells(table);
  const omission = (row: Row): SkipReason | undefined => {
    if (skipRows?.includes(row.number)) return "requested";
    if (hidden_rows === "read") return undefined;
    if (row.cells.some(({ isStruck }) => isStruck) && ownCells(filled, row).every(({ isStruck }) => isStruck))
      return "struck";
    return row.isHidden && hidden_rows === "skip" ? "hidden" : undefined;
  };
  const rows: Row[] = [];
  const omitted: Row[] = [];
  for (const row of filled.rows) {
    const reason = omission(row);
    if (reason) reading.skip(reason, row.number);
    (reason ? omitted : rows).push(row);
  }
  const undecided = rows.flatMap(({ isHidden, number }) => (isHidden && !hidden_rows ? number : []));
  return {
    ...table,
    ...(!table.fault &&
      undecided.length > 0 && { fault: new Refusal("hidden_rows", {}, rowList(undecided)) }),
    rows,
    omitted,
    merged: filled.merged,
    reading,
    titles: [],
    headings: { number: 0, cells: [] },
    remarks: [],
  };
}

/** The sheet that the user has named, or else all that are not hidden. */
export function visibleSheets(tables: readonly Table[], options: TableOptions): Sheet[] {
  const { sheet: wanted } = options;
  const names = (some: readonly Table[]): string => excerpts(some.map(({ sheet }) => sheet));
  const sheets = tables
    .filter(({ sheet, isHidden }) =>
      wanted ? !sheet || normalized(sheet) === normalized(wanted) : !isHidden,
    )
    .map((table) => visibleSheet(table, options));
  if (sheets.length === 0)
    throw tables.length === 0 ? new Refusal("empty") : new Refusal("sheets", {}, names(tables));
  const hidden = tables.filter(({ isHidden, rows }) => !wanted && isHidden && rows.length > 0);
  for (const { reading } of hidden.length > 0 ? sheets : []) reading.add("hidden_sheets", names(hidden));
  return sheets;
}

/** The text that a number displays if it is a percentage, a date or a code with leading zeros; otherwise empty. */
export function formattedText(cell: Cell, has1904Dates?: boolean): string {
  const { format, text } = cell;
  if (!format || !cell.isNumber) return "";
  if (format.isPercent) return `${shiftedDecimal(text, format.scale)}%`;
  if (format.isDate) return dateText(text, format, has1904Dates);
  return paddedText(cell) === text ? "" : paddedText(cell);
}
