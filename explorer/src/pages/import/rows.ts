// Assigns a file's cells to columns, and writes amounts, dates and digests as the planner expects them.
import { isJsonObject, type Json, type JsonObject, plainAmount, writeJson } from "circula";
import {
  AmountParser,
  type Cell,
  currencyNamed,
  DateParser,
  denotesCurrency,
  isoDate,
  normalized,
  numberCell,
  Refusal,
  wordKey,
} from "circula/tables";
import { columnNamed, columnsOf, type Kind, limits, type RowProblem, rowProblem } from "./definition.ts";
import type { Source, SourceRow } from "./source.ts";

export interface Mapping {
  /** By column name: the position of its heading, and the value for its empty cells. */
  readonly positions: Readonly<Record<string, number | undefined>>;
  readonly defaults: Readonly<Record<string, string>>;
}

export interface InputRow {
  readonly row: number;
  readonly cells: JsonObject;
  readonly problems: RowProblem[];
}

export const jsonBytes = (value: unknown) => new TextEncoder().encode(writeJson(value));

export function mapRows(kind: Kind, source: Source, mapping: Mapping): InputRow[] {
  const rows = source.rows.map((row) => inputRow(kind, row, mapping));
  for (const { name, type } of columnsOf(kind)) {
    if (type === "amount")
      normaliseAmounts(kind, rows, name, source.headings[mapping.positions[name] ?? -1] ?? "");
    if (type !== "date") continue;
    const parser = new DateParser(
      undefined,
      rows.map(({ cells }) => scalarCell(cells[name])),
      source.has1904Dates,
    );
    for (const row of rows) convert(row, rowProblem(name, "date"), (cell) => isoDate(parser.parse(cell, {})));
  }
  return rows;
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

function convert({ cells, problems }: InputRow, otherwise: RowProblem, parse: (cell: Cell) => string): void {
  const cell = scalarCell(cells[otherwise.column]);
  try {
    if (cell.text) cells[otherwise.column] = parse(cell);
  } catch (fault) {
    if (!(fault instanceof Refusal)) throw fault;
    problems.push({ ...otherwise, value: cell.text });
  }
}

function normaliseAmounts(kind: Kind, all: readonly InputRow[], column: string, heading: string): void {
  const currencyOf = ({ cells: { currency } }: InputRow) =>
    currencyNamed(scalarCell(currency).text) || (columnNamed(kind, "currency")?.default ?? "");
  // "Price (CNY)" and "单价（元/次）" agree with CNY, but "金额（万元）" does not.
  const unit = /\(([^/)]*)/.exec(normalized(heading))?.[1];
  for (const currency of new Set(all.map(currencyOf))) {
    const rows = all.filter((row) => currencyOf(row) === currency);
    const parser = new AmountParser(
      currency,
      undefined,
      rows.map(({ cells }) => scalarCell(cells[column])),
    );
    for (const row of rows)
      convert(row, rowProblem(column, "amount", "", currency), (cell) => {
        if (unit !== undefined && !denotesCurrency(unit, currency))
          row.problems.push(rowProblem(column, "unit", heading, currency));
        return plainAmount(
          ["免费", "FREE"].includes(wordKey(cell.text)) ? 0n : parser.parse(cell, {}),
          currency,
        );
      });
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
