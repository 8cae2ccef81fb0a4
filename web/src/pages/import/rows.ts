// Assigns a file's cells to columns, and writes amounts, dates and digests as the planner expects them.

import type { Json, JsonObject } from "circula";
import {
  DateParser,
  isContinuation,
  isJsonObject,
  numberCell,
  orRefusal,
  Reading,
  type Sheet,
  visibleSheet,
  writeJson,
} from "circula/internal";
import { type Cell, isoDate, Refusal, type TableOptions } from "circula/tables";
import type { LayoutReview } from "./bank_layouts.ts";
import { columnNamed, columnsOf, type Kind, limits, rowProblem, tableProblem } from "./definition.ts";
import { skipNonTransfers } from "./deposit_selection.ts";
import { importLayout, type Mapping } from "./mapping.ts";
import { joinRows } from "./row_joining.ts";
import { type Decisions, type InputRow, readFigures } from "./sheet_figures.ts";
import type { Source, SourceRow } from "./source.ts";

export type { InputRow };

export const jsonBytes = (value: unknown) => new TextEncoder().encode(writeJson(value));

export interface InputSheet {
  readonly rows: InputRow[];
  readonly reading: Reading;
  /** Of deposits. */
  readonly review?: LayoutReview | undefined;
  /** The skipped reversals, with the cell "reversal". The planner reports those of a recorded deposit. */
  readonly reversals?: readonly InputRow[];
}

/** JSON can state units and statuses too. */
export function sheetOf({ sheet, headings, rows }: Source, options: TableOptions): Sheet {
  if (sheet) return { ...sheet, reading: new Reading(sheet.reading) };
  const scalars = rows.map(({ number, cells }) => ({ number, cells: Array.from(cells, scalarCell) }));
  return {
    ...visibleSheet({ sheet: "", rows: scalars }, options),
    headings: { number: 0, cells: headings.map((text) => ({ text })) },
  };
}

/** Throws a `Refusal` for a fault that concerns several rows. */
export function mapRows(
  kind: Kind,
  source: Source,
  mapping: Mapping,
  options: TableOptions = {},
  decisions: Decisions = {},
): InputSheet {
  const sheet = sheetOf(source, options);
  const { reading } = sheet;
  for (const { number, skipReason } of source.rows) {
    if (skipReason && !reading.reasons.has(number)) reading.skip(skipReason, number);
  }
  if ((source.portalRows ?? 0) > source.rows.length) reading.add("partial", String(source.portalRows));
  const layout = importLayout(sheet, mapping);
  const used = Array.from(layout.columns.values(), ({ index }) => index);
  for (const row of sheet.rows) {
    if (!reading.reasons.has(row.number) && isContinuation(sheet, row, used))
      reading.skip("merged", row.number);
  }
  if (kind === "deposits" && source.sheet) skipNonTransfers(sheet, layout);
  const rows = source.rows.map((row) => inputRow(kind, row, mapping));
  const review = readFigures({ kind, sheet, layout, mapping, options, ...decisions }, rows);
  for (const { name, type } of columnsOf(kind)) {
    if (type === "date") normaliseDates(rows, name, sheet, options);
  }
  if (source.sheet) joinRows(kind, sheet, mapping, rows);
  const reversals = rows
    .filter(({ row }) => reading.reasons.get(row) === "reversed")
    .map(({ row, cells }) => {
      const { amount } = cells;
      return {
        row,
        cells: { ...cells, amount: scalarCell(amount).text.replace(/^-/, ""), reversal: true },
        problems: [],
      };
    });
  // Only the checks of deposits leave out the rows of payouts.
  for (const [row, reason] of reading.reasons) if (reason === "payout") reading.reasons.delete(row);
  return { rows: rows.filter(({ row }) => !reading.reasons.has(row)), reading, review, reversals };
}

function inputRow(kind: Kind, source: SourceRow, { positions, defaults }: Mapping): InputRow {
  const cells: JsonObject = {};
  for (const { name } of columnsOf(kind)) {
    const position = positions[name];
    // An empty cell clears the ledger's value, whereas an absent column keeps it.
    if (position !== undefined) cells[name] = source.cells[position] ?? null;
    if (defaults[name] && !scalarCell(cells[name]).text) cells[name] = defaults[name];
  }
  if (jsonBytes(cells).length > limits.request_bytes)
    return {
      row: source.number,
      cells: {},
      problems: [rowProblem("", "row_size", "", String(limits.request_bytes))],
    };
  return { row: source.number, cells, problems: source.hasExtraCells ? [rowProblem("", "extra_cells")] : [] };
}

export function scalarCell(value: Json | undefined): Cell {
  if (typeof value === "number") return numberCell(value);
  if (Array.isArray(value)) return { text: value.flatMap((item) => scalarCell(item).text || []).join("; ") };
  if (isJsonObject(value))
    return scalarCell(value["@value"] ?? Object.values(value).map((item) => item ?? null));
  return { text: String(value ?? "").trim(), isNumber: typeof value === "bigint" };
}

function normaliseDates(
  rows: readonly InputRow[],
  column: string,
  sheet: Sheet,
  options: TableOptions,
): void {
  const dates = rows.map(({ cells }) => scalarCell(cells[column]));
  const parser = new DateParser(options.date_order, dates, sheet.has1904Dates);
  for (const { cells, problems } of rows) {
    const cell = scalarCell(cells[column]);
    if (!cell.text) continue;
    const day = orRefusal(() => parser.parse(cell, {}));
    if (!(day instanceof Refusal)) cells[column] = isoDate(day);
    else if (day.problem === "date_order") problems.push(tableProblem(column, "date", cell.text, day));
    else problems.push(rowProblem(column, "date", cell.text));
  }
}

export const digestColumns = (kind: Kind) =>
  columnsOf(kind).filter(({ type }) => ["digest", "document"].includes(type));

/** Replaces file:PATH with a digest. A browser reveals only file names, so paths that share one stay unresolved. */
export function resolveFiles(
  kind: Kind,
  rows: readonly InputRow[],
  digests: ReadonlyMap<string, string>,
): void {
  const references = digestColumns(kind)
    .flatMap(({ name }) =>
      rows.map(({ cells }) => ({ cells, column: name, path: scalarCell(cells[name]).text })),
    )
    .filter(({ path }) => path.startsWith("file:"));
  const nameOf = (path: string) => path.replace(/^file:(.*[/\\])?/, "");
  const uses = new Map<string, number>();
  for (const path of new Set(references.map((one) => one.path)))
    uses.set(nameOf(path), (uses.get(nameOf(path)) ?? 0) + 1);
  for (const { cells, column, path } of references) {
    if (uses.get(nameOf(path)) === 1) cells[column] = digests.get(nameOf(path)) ?? path;
  }
}

/** JSON Lines that the next party can import without assigning columns. */
export const handoverText = (kind: Kind, rows: readonly InputRow[], oid: string) =>
  rows
    .map(({ cells: { owner, ...cells } }) =>
      columnNamed(kind, "owner") ? { ...cells, owner: scalarCell(owner).text || oid } : cells,
    )
    .map((cells) => `${writeJson(cells)}\n`)
    .join("");
