// Finds the headings of a sheet, which may follow title rows and may occupy several rows.
import { Reading, rowList } from "./reading.ts";
import type { Sheet } from "./sheet.ts";
import { cellAt, type Row } from "./table.ts";
import { parseUnit } from "./unit.ts";
import { limits, matches } from "./vocabulary.ts";

export interface Headings {
  /** One text for each column. */
  readonly row: Row;
  readonly remarks: Sheet["remarks"];
  /** Their positions in `Sheet.rows`. */
  readonly begin: number;
  readonly end: number;
}

/** Whether the reader knows a column by this text. */
export type IsHeading = (text: string) => boolean;

const headingRowsMax = 3;

/** For each column, the upper text, and the lower one unless it repeats the upper. */
const textPairs = (upper: Row, lower: Row) =>
  Array.from({ length: Math.max(upper.cells.length, lower.cells.length) }, (_, at) => {
    const top = cellAt(upper, at).text;
    const isRepeated = cellAt(lower, at).text === top;
    return { top, text: isRepeated ? "" : cellAt(lower, at).text, isRepeated };
  });

/**
 * A merged heading is repeated in the lower row of a workbook, and leaves a gap there in CSV. A row of translations or
 * units has neither.
 */
function continuesHeadings(upper: Row, lower: Row, isHeading: IsHeading): boolean {
  const pairs = textPairs(upper, lower);
  if (pairs.some(({ text }) => matches("figure_start", text))) return false;
  const above = pairs.filter(({ top }) => top);
  const knownAbove = above.filter(({ top }) => isHeading(top));
  const below = pairs.filter(({ text }) => text);
  if (above.length < 2 || knownAbove.length === 0 || below.length === 0) return false;
  const covered = knownAbove.filter(({ text }) => text).length;
  const knownBelow = below.filter(
    (pair) =>
      isHeading(pair.text) ||
      isHeading(pair.top + pair.text) ||
      (knownAbove.includes(pair) && parseUnit(pair.text)),
  ).length;
  if (knownAbove.some(({ isRepeated }) => isRepeated) || (covered === 0 && knownBelow > 0)) return true;
  return (
    2 * knownBelow > below.length && (covered < knownAbove.length || 2 * knownAbove.length > above.length)
  );
}

function withLowerRow(headings: Headings, lower: Row, isHeading: IsHeading): Headings {
  const pairs = textPairs(headings.row, lower);
  const remarks = [...headings.remarks];
  let group = ""; // the upper text, which may span several columns
  const cells = pairs.map(({ top, text }, at) => {
    if (!text || top) group = text && top;
    if (!text) return { text: top };
    const spans = !top || (!pairs[at + 1]?.top && !!pairs[at + 1]?.text);
    const keepsUpper = group !== "" && isHeading(group) && !(spans && isHeading(text));
    if (!keepsUpper && !isHeading(text) && isHeading(group + text)) return { text: group + text };
    remarks[at] = [...(remarks[at] ?? []), keepsUpper ? text : group];
    return { text: keepsUpper ? group : text };
  });
  return { ...headings, row: { number: headings.row.number, cells }, remarks, end: headings.end + 1 };
}

/** For each of the first rows: the headings, if they were to start there. */
export const headingCandidates = ({ rows }: Sheet, isHeading: IsHeading): Headings[] =>
  rows.slice(0, limits.title_rows + 1).map((row, begin) => {
    let headings: Headings = { row, remarks: [], begin, end: begin + 1 };
    let upper = row;
    for (const lower of rows.slice(begin + 1, begin + headingRowsMax)) {
      if (!continuesHeadings(upper, lower, isHeading)) break;
      headings = withLowerRow(headings, lower, isHeading);
      upper = lower;
    }
    return headings;
  });

const hasSameTexts = (one: Row, other: Row): boolean =>
  (one.cells.length > other.cells.length ? one : other).cells.every(
    (_, at) => cellAt(one, at).text === cellAt(other, at).text,
  );

/** Separates titles, headings and the rows below, and leaves out repeated headings. Throws the sheet's fault. */
export function withHeadings(sheet: Sheet, { row: headings, remarks, begin, end }: Headings): Sheet {
  if (sheet.fault) throw sheet.fault;
  const reading = new Reading(sheet.reading);
  const written = sheet.rows.slice(begin, end);
  const rows: Row[] = [];
  for (const row of sheet.rows.slice(end)) {
    if (written.some((one) => hasSameTexts(one, row))) reading.skip("note", row.number);
    else rows.push(row);
  }
  if (written.length > 1) reading.add("headings", `${written[0]?.number}-${written.at(-1)?.number}`);
  const merged = rows.flatMap(({ number }) => (sheet.merged.has(number) ? number : []));
  if (merged.length > 0) reading.add("merged", rowList(merged));
  return { ...sheet, reading, titles: sheet.rows.slice(0, begin), headings, remarks, rows };
}
