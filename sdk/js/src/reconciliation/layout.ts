// Finds the headings of a statement, and the columns that it uses.
import { looksLikeDate } from "../tables/cell_date.ts";
import { type Headings, headingCandidates } from "../tables/headings.ts";
import {
  type Candidates,
  type Column,
  checkChosenColumns,
  hasDigit,
  headingRole,
  Layout,
  roleCandidates,
} from "../tables/layout.ts";
import { excerpts, Refusal } from "../tables/refusal.ts";
import type { Sheet } from "../tables/sheet.ts";
import { cellAt, emptyCell } from "../tables/table.ts";
import { findWord, limits, matches, wordKey } from "../tables/vocabulary.ts";
import type { ReadOptions } from "./read_options.ts";

const hasSides = (found: Candidates, { columns: { amount } = {} }: ReadOptions): boolean =>
  found.has("credit") && found.has("debit") && !(amount && found.has("amount"));

export function findHeadings(sheet: Sheet, options: ReadOptions): Headings | undefined {
  const { columns: given = {} } = options;
  const { date: givenDate = "" } = given;
  const dateColumn = Number(/^#(\d+)$/.exec(givenDate)?.[1] ?? 0) - 1;
  const isHeading = (text: string): boolean =>
    headingRole(text) !== "" || Object.values(given).some((chosen = "") => wordKey(chosen) === wordKey(text));
  for (const written of headingCandidates(sheet, isHeading)) {
    const { row, begin, end } = written;
    // Numbered columns fit any row, so the first date marks the start of the data.
    const date = cellAt(row, dateColumn);
    const isData = looksLikeDate(date) || matches("data_start", date.text);
    if (dateColumn >= 0 && !isData && sheet.rows[end] && !hasDigit(cellAt(sheet.rows[end], dateColumn)))
      continue;
    const headings = isData
      ? { row: { number: 0, cells: row.cells.map(() => emptyCell) }, remarks: [], begin, end: begin }
      : written;
    const found = roleCandidates(headings.row, options);
    if (found.has("date") && (hasSides(found, options) || found.has("amount"))) return headings;
  }
  return undefined;
}

/** It has "date" with "amount", or with "credit" and "debit". */
export class StatementLayout extends Layout {
  readonly references: readonly Column[];
  readonly mainRole: string;

  /** The sheet has the result of `findHeadings`. */
  constructor(sheet: Sheet, options: ReadOptions) {
    super();
    const found = roleCandidates(sheet.headings, options);
    checkChosenColumns(sheet, found, options);
    this.references = found.get("reference") ?? [];
    this.mainRole = hasSides(found, options) ? "credit" : "amount";
    const unused = this.mainRole === "credit" ? ["amount", "direction"] : ["credit", "debit"];
    for (const role of ["member", "reference", ...unused]) found.delete(role);
    this.assign(sheet, found, options);
    this.pairCurrency(sheet, this.columns.get(this.mainRole)?.index ?? 0, options.currency, options);
  }
}

/** The error for a file in which no sheet has headings. It quotes the row that most resembles them. */
export function missingHeadings(sheets: readonly Sheet[]): Refusal {
  const [best] = sheets
    .flatMap(({ rows }) => rows.slice(0, limits.title_rows + 1))
    .map(({ number, cells }) => {
      const texts = cells.map(({ text }) => text).filter(Boolean);
      return { row: number, texts, known: texts.filter((text) => findWord("headings", text).meaning).length };
    })
    .sort((a, b) => b.known - a.known || b.texts.length - a.texts.length);
  return best
    ? new Refusal("headings", best, excerpts(best.texts))
    : (sheets[0]?.fault ?? new Refusal("empty"));
}
