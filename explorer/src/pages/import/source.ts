// The headings and rows of a file, before they are assigned to columns.
import type { Json } from "circula";
import {
  type Cell,
  decodedText,
  magicOf,
  Refusal,
  type Row,
  readCsv,
  readXlsx,
  separators,
  type Table,
  wordKey,
} from "circula/tables";
import { count } from "../../amount.ts";
import { language } from "../../language.ts";
import { columnsOf, headingsOf, type Kind, limits, UnusableFile } from "./definition.ts";
import { jsonSource } from "./source_json.ts";
import { words } from "./words.ts";

export interface SourceRow {
  readonly number: number;
  readonly cells: readonly (Json | undefined)[];
  readonly hasExtraCells?: boolean;
}

export interface Source {
  readonly sheet?: string;
  readonly headings: readonly string[];
  readonly rows: readonly SourceRow[];
  readonly has1904Dates?: boolean | undefined;
}

/** For each column that the file supplies, the positions of its best-matching headings. */
export function matchColumns(kind: Kind, headings: readonly string[]): Map<string, number[]> {
  const keys = headings.map(wordKey);
  const withoutNotes = keys.map((key) => key.split("(")[0]);
  const positions = (wanted: string) =>
    (keys.includes(wanted) ? keys : withoutNotes).flatMap((key, at) => (key === wanted ? at : []));
  const matches = new Map<string, number[]>();
  for (const column of columnsOf(kind)) {
    const found = headingsOf(column, headings)
      .map(wordKey)
      .map(positions)
      .find((list) => list.length > 0);
    if (found) matches.set(column.name, found);
  }
  return matches;
}

/** One source for each sheet that has rows, best match first. */
export function readSources(kind: Kind, bytes: Uint8Array): [Source, ...Source[]] {
  const say = words();
  try {
    const sources = parse(kind, bytes).filter(({ rows }) => rows.length > 0);
    const [best, ...others] = sources;
    if (!best) throw new UnusableFile(say.noRows);
    if (sources.some(({ rows }) => rows.length > limits.rows))
      throw new UnusableFile(say.tooManyRows(count(limits.rows)));
    return [best, ...others];
  } catch (fault) {
    if (!(fault instanceof Refusal)) throw fault;
    // These messages are worded for bank statements.
    if (["format", "zip"].includes(fault.problem)) throw new UnusableFile(say.unsupported);
    if (["rows", "cells", "unpacked_bytes", "xml_tags"].includes(fault.problem))
      throw new UnusableFile(say.tooManyCells);
    throw new UnusableFile(language() === "zh" ? fault.zh : fault.message);
  }
}

function parse(kind: Kind, bytes: Uint8Array): Source[] {
  const magic = magicOf(bytes);
  if (magic === "PK\x03\x04") return headingRows(kind, readXlsx(bytes)).map(rowsBelow);
  if (magic === "\xd0\xcf\x11\xe0") throw new UnusableFile(words().xls);
  const { text } = decodedText(bytes);
  if (/^\s*(<|%PDF|-----BEGIN)/.test(text) || text.includes("\0"))
    throw new UnusableFile(words().unsupported);
  if (/^\s*([[{]|\/\/|```json)/.test(text)) return [jsonSource(kind, text)];
  const attempts = separators.map((separator) => readCsv(text, separator, { hasProse: true }));
  return headingRows(kind, attempts).slice(0, 1).map(rowsBelow);
}

const textsOf = ({ cells }: Row) =>
  cells.slice(0, cells.findLastIndex(({ text }) => text) + 1).map(({ text }) => text);

interface HeadingRow {
  readonly table: Table;
  readonly position: number;
  readonly headings: readonly string[];
  readonly score: number;
}

// If no heading is known, the widest row is the best guess.
const byScore = (a: HeadingRow, b: HeadingRow) =>
  a.score + b.score > 0 ? b.score - a.score : b.headings.length - a.headings.length;

function headingRows(kind: Kind, tables: readonly Table[]): HeadingRow[] {
  const bestIn = (table: Table) =>
    table.rows
      .slice(0, limits.title_rows)
      .map(textsOf)
      .map((headings, position) => ({ table, position, headings, score: matchColumns(kind, headings).size }))
      .sort(byScore)[0] ?? { table, position: 0, headings: [], score: 0 };
  return tables.map(bestIn).sort(byScore);
}

// A number with an exponent has lost digits, which the planner reports.
const cellValue = ({ text, lines, isNumber }: Cell) =>
  isNumber && /^[-\d.]+$/.test(text) ? Number(text) : (lines ?? (text || null));

function rowsBelow({ table, position, headings }: HeadingRow): Source {
  const { sheet, has1904Dates, fault } = table;
  if (fault) throw fault;
  const rows = table.rows
    .slice(position + 1)
    .filter((row) => textsOf(row).join("\n") !== headings.join("\n")) // repeated on each printed page
    .map((row) => ({
      number: row.number,
      cells: row.cells.map(cellValue),
      hasExtraCells: !sheet && textsOf(row).length > headings.length,
    }));
  return { sheet, headings, rows, has1904Dates };
}
