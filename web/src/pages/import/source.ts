// The headings and rows of a file, before they are assigned to columns.
import type { Json } from "circula";
import {
  type Candidates,
  decodedText,
  formattedText,
  type Headings,
  headingCandidates,
  headingRole,
  isWorkbook,
  looksLikeDate,
  magicOf,
  matches,
  orRefusal,
  type Row,
  roleCandidates,
  type Sheet,
  type SkipReason,
  simplified,
  skipNotesAndTotals,
  splitHeading,
  visibleSheets,
  withHeadings,
  wordKey,
} from "circula/internal";
import { type Cell, Refusal, readTables, type TableOptions } from "circula/tables";
import { count } from "../../amount.ts";
import { columnsOf, headingsOf, type Kind, limits, UnusableFile } from "./definition.ts";
import { jsonSource } from "./source_json.ts";
import { words } from "./words.ts";

export interface SourceRow {
  readonly number: number;
  readonly cells: readonly (Json | undefined)[];
  readonly hasExtraCells?: boolean;
  readonly skipReason?: SkipReason | undefined;
}

export interface Source {
  readonly name?: string;
  readonly headings: readonly string[];
  readonly rows: readonly SourceRow[];
  /** The same rows with all that a table displays, and its notes and totals. Absent for JSON. */
  readonly sheet?: Sheet;
  /** The number of datasets that a CKAN search has found, on all its pages. */
  readonly portalRows?: number;
  /** Why this sheet cannot be read with the present options. */
  readonly refusal?: Refusal;
}

/** For each column that the file supplies, the positions of its best-matching headings. */
export function matchColumns(kind: Kind, headings: readonly string[]): Map<string, number[]> {
  const keys = headings.map(wordKey);
  const withoutNotes = headings.map((text) => wordKey(splitHeading(text).name));
  const forms = [keys, withoutNotes];
  if (kind === "deposits") forms.push(...forms.map((form) => form.map(simplified)));
  const positions = (wanted: string) =>
    forms.find((form) => form.includes(wanted))?.flatMap((key, at) => (key === wanted ? at : [])) ?? [];
  const found = new Map<string, number[]>();
  for (const column of columnsOf(kind)) {
    const best = headingsOf(column, headings)
      .map(wordKey)
      .map(positions)
      .find((list) => list.length > 0);
    if (best) found.set(column.name, best);
  }
  return found;
}

/** For the columns without a single heading of their own: the candidates in the vocabulary of bank statements. */
export function statementColumns(kind: Kind, headings: Row, hasOwn: (name: string) => boolean): Candidates {
  const byRole = roleCandidates(headings, {});
  return new Map(
    columnsOf(kind).flatMap(({ name, roles = [] }) => {
      const candidates = roles.map((role) => byRole.get(role)).find(Boolean);
      return candidates && !hasOwn(name) ? [[name, candidates]] : [];
    }),
  );
}

function headingScore(kind: Kind, row: Row): number {
  const own = matchColumns(kind, textsOf(row));
  const others = statementColumns(kind, row, (name) => own.has(name));
  // A title can have a statement's words too, but not all of them.
  const isComplete = columnsOf(kind).every(({ name, roles }) => !roles || own.has(name) || others.has(name));
  return own.size + (isComplete ? others.size : 0);
}

/** One source for each sheet that has rows, best match first. */
export function readSources(
  kind: Kind,
  bytes: Uint8Array,
  options: TableOptions = {},
): [Source, ...Source[]] {
  const say = words();
  try {
    const sources = parse(kind, bytes, options).filter(({ rows, refusal }) => refusal || rows.length > 0);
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
    return [{ headings: [], rows: [], refusal: fault }];
  }
}

function parse(kind: Kind, bytes: Uint8Array, options: TableOptions): Source[] {
  if (magicOf(bytes) === "\xd0\xcf\x11\xe0") throw new UnusableFile(words().xls);
  if (magicOf(bytes) === "%PDF") throw new UnusableFile(words().unsupported);
  if (!isWorkbook(bytes)) {
    const { text } = decodedText(bytes, options.encoding);
    if (/^\s*(<|-----BEGIN)/.test(text) || text.includes("\0")) throw new UnusableFile(words().unsupported);
    if (matches("json", text)) return [jsonSource(kind, text)];
  }
  const found = visibleSheets(readTables(bytes, options.encoding), options)
    .flatMap((sheet) => bestHeadingRow(kind, sheet) ?? [])
    .sort(byScore);
  // A text file is parsed once with each separator.
  return (isWorkbook(bytes) ? found : found.slice(0, 1)).map(tableSource);
}

const textsOf = ({ cells }: Row) =>
  cells.slice(0, cells.findLastIndex(({ text }) => text) + 1).map(({ text }) => text);

interface HeadingRow {
  readonly sheet: Sheet;
  readonly headings: Headings;
  readonly score: number;
}

// If no heading is known, the widest row is the best guess.
const byScore = (a: HeadingRow, b: HeadingRow) =>
  a.score + b.score > 0 ? b.score - a.score : textsOf(b.headings.row).length - textsOf(a.headings.row).length;

function bestHeadingRow(kind: Kind, sheet: Sheet): HeadingRow | undefined {
  const isHeading = (text: string) => headingRole(text) !== "" || matchColumns(kind, [text]).size > 0;
  const candidates = headingCandidates(sheet, isHeading);
  const { cells = [] } = candidates[0]?.row ?? {};
  // A first row of data would otherwise be taken for the headings, and be lost.
  const isAmount = (cell: Cell) => !looksLikeDate(cell) && matches("figure", cell.text);
  if (!cells.some(({ text }) => isHeading(text)) && cells.some(looksLikeDate) && cells.some(isAmount)) {
    const row = { number: 0, cells: cells.map((_, at) => ({ text: `#${at + 1}` })) };
    candidates[0] = { row, remarks: [], begin: 0, end: 0 };
    if (candidates.every(({ row }) => headingScore(kind, row) === 0)) candidates.length = 1;
  }
  return candidates
    .map((headings) => ({ sheet, headings, score: headingScore(kind, headings.row) }))
    .sort(byScore)[0];
}

// A number with an exponent has lost digits, which the planner reports.
const cellValue = ({ text, lines, isNumber }: Cell) =>
  isNumber && /^[-\d.]+$/.test(text) ? Number(text) : (lines ?? (text || null));

function tableSource(found: HeadingRow): Source {
  const name = found.sheet.sheet;
  const sheet = orRefusal(() => withHeadings(found.sheet, found.headings));
  if (sheet instanceof Refusal) return { name, headings: [], rows: [], refusal: sheet };
  skipNotesAndTotals(sheet);
  const headings = textsOf(sheet.headings);
  const rows = sheet.rows.map((row) => ({
    number: row.number,
    cells: row.cells.map((cell) => formattedText(cell, sheet.has1904Dates) || cellValue(cell)),
    hasExtraCells: !name && textsOf(row).length > headings.length,
  }));
  return { name, headings, rows, sheet };
}
