// Joins the rows that describe one object, as in a catalogue with one row for each data item.
import type { Json } from "circula";
import { cellAt, type Sheet, writeJson } from "circula/internal";
import { columnsOf, type Kind } from "./definition.ts";
import type { Mapping } from "./mapping.ts";
import type { InputRow } from "./sheet_figures.ts";

/** Lines are a list's strongest separator. Returns whether the cell adds anything. */
function addItems({ cells }: InputRow, name: string, cell: Json | undefined): boolean {
  const items = cells[name] ?? null;
  if (cell === undefined || cell === null || cell === items) return false;
  cells[name] = items === null ? cell : `${items}\n${cell}`;
  return true;
}

/**
 * Rows that differ only in lists become one, with all their items. The same applies to a row with nothing but lists, and
 * the row above it. Notes the joined rows in the sheet's `reading`.
 */
export function joinRows(kind: Kind, sheet: Sheet, { positions }: Mapping, rows: readonly InputRow[]): void {
  const lists = columnsOf(kind).flatMap(({ name, type }) => (type === "list" ? name : []));
  if (lists.length === 0) return;
  const continuations = new Set<number>();
  for (const row of sheet.rows) {
    const filled = columnsOf(kind).filter(({ name }) => cellAt(row, positions[name] ?? -1).text);
    if (filled.length > 0 && filled.every(({ type }) => type === "list")) continuations.add(row.number);
  }
  const firstWith = new Map<string, InputRow>();
  let above: InputRow | undefined;
  for (const row of rows) {
    const reason = sheet.reading.reasons.get(row.row);
    // What continues a row that is left out must not be given to another.
    if (reason && reason !== "merged") above = undefined;
    if (reason) continue;
    if (!continuations.has(row.row)) {
      const key = writeJson({ ...row.cells, ...Object.fromEntries(lists.map((name) => [name, null])) });
      if (row.problems.length === 0 && !firstWith.has(key)) firstWith.set(key, row);
      above = (row.problems.length === 0 && firstWith.get(key)) || row;
    }
    if (!above || above === row || row.problems.length > 0) continue;
    const first = above;
    const added = lists.filter((name) => addItems(first, name, row.cells[name]));
    sheet.reading.skip(added.length > 0 ? "joined" : "repeated", row.row);
  }
}
