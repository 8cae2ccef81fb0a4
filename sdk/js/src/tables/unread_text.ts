// Finds the texts that a reader does not apply, so that it can show or question them.
import { comparableText } from "./cell_amount.ts";
import type { Layout } from "./layout.ts";
import { ignores, type TableOptions } from "./options.ts";
import { excerpts } from "./refusal.ts";
import { headingAt, isMerged, type Sheet } from "./sheet.ts";
import { cellAt, type Row } from "./table.ts";
import { parseUnit } from "./unit.ts";
import { allMatches, matches, normalized } from "./vocabulary.ts";

export interface UnreadText {
  /** 0 for a comment, a text box or a print header. */
  readonly row: number;
  readonly text: string;
  /** Normalised, and without the clauses that are units. */
  readonly rest: string;
}

function unreadText(row: number, text: string): UnreadText | [] {
  const rest = allMatches("clause", normalized(text))
    .filter((clause) => !parseUnit(clause) && !matches("page_label", clause))
    .map((clause) => `${clause};`)
    .join("");
  return rest ? { row, text, rest } : [];
}

/** The titles, footnotes and annotations. The notes must be in `sheet.reading`. */
export function unreadTexts(sheet: Sheet): UnreadText[] {
  const ofRow = (row: Row) =>
    unreadText(
      row.number,
      row.cells.flatMap(({ text }, at) => (text && !isMerged(sheet, row, at) ? text : [])).join(" "),
    );
  // A footnote is more likely to matter than a title, and a long list is shortened.
  return [
    ...sheet.rows.filter(({ number }) => sheet.reading.reasons.get(number) === "note").flatMap(ofRow),
    ...(sheet.annotations ?? []).flatMap((text) => unreadText(0, text)),
    ...sheet.titles.flatMap(ofRow),
  ];
}

export function reportUnreadTexts(sheet: Sheet, texts: readonly UnreadText[]): void {
  if (texts.length > 0) sheet.reading.add("unread", excerpts([...new Set(texts.map(({ text }) => text))]));
}

/**
 * The first column without a role whose "HEADING:CELL" matches the pattern, or -1. A cell that repeats one with a role is
 * harmless, and so is a column that the user ignores.
 */
export function doubtfulColumn(
  sheet: Sheet,
  layout: Layout,
  row: Row,
  pattern: "changes_price" | "changes_deposit" | "exchange_rate",
  options: TableOptions,
): number {
  const used = Array.from(layout.columns.values(), ({ index }) => cellAt(row, index).text);
  return row.cells.findIndex(({ text }, at) => {
    if (!text || used.includes(text)) return false;
    const heading = headingAt(sheet.headings, at);
    const pair = normalized(`${heading}:${text}`);
    if (!matches(pattern, pair) || matches("list_price", pair) || ignores(options, heading)) return false;
    return comparableText(text) !== comparableText(layout.cell(row, "price").text);
  });
}
