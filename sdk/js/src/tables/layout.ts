// The roles of a table's columns: which contains the amount, its currency, its status and so on.
import { givenMeanings, ignores, meaningOf, type TableOptions } from "./options.ts";
import { excerpt, type Location, type Problem, Refusal } from "./refusal.ts";
import { headingAt, type Sheet } from "./sheet.ts";
import { type Cell, cellAt, emptyCell, type Row } from "./table.ts";
import { hintsAtUnit, parseUnit, splitHeading } from "./unit.ts";
import { allMatches, captures, findWord, matches, normalized, wordKey } from "./vocabulary.ts";

export interface Column {
  readonly index: number;
  /** "#3" without a heading row. */
  readonly heading: string;
  /** As in "支出金额(-元)". */
  readonly isNegative?: boolean;
  /** The lowest is preferred. */
  readonly rank?: number;
}

/** By role. */
export type Candidates = Map<string, Column[]>;

const amountRoles = ["amount", "credit", "debit"];
export const moneyRoles: readonly string[] = [...amountRoles, "balance"];
export const hasDigit = (cell: Cell): boolean => /\d/.test(normalized(cell.text));

/** "Amount (fees)" is not the amount. */
function headingWord(heading: string): { meaning: string; rank: number } {
  const whole = findWord("headings", heading);
  if (whole.meaning) return whole;
  const { name, note } = splitHeading(heading);
  const word = findWord("headings", name);
  const isUnderstood = (clause: string) =>
    parseUnit(clause) || findWord("headings", clause).meaning === word.meaning;
  return !moneyRoles.includes(word.meaning) ||
    hintsAtUnit(note) ||
    allMatches("clause", note).every(isUnderstood)
    ? word
    : whole;
}

/** The vocabulary's role for a heading; empty if it is unknown. */
export const headingRole = (heading: string): string => headingWord(heading).meaning;

/** `columns` takes precedence over the vocabulary. */
export function roleCandidates(headings: Row, { columns = {} }: TableOptions): Candidates {
  const found: Candidates = new Map();
  for (const [index, { text }] of headings.cells.entries()) {
    const { meaning, rank } = headingWord(text);
    const column = {
      index,
      heading: headingAt(headings, index),
      isNegative: splitHeading(text).isNegative,
      rank,
    };
    const chosen = Object.entries(columns).flatMap(([role, given]) =>
      given && (given === `#${index + 1}` || wordKey(given) === wordKey(column.heading)) ? role : [],
    );
    for (const role of chosen.length === 0 && meaning && !(meaning in columns) ? [meaning] : chosen)
      found.set(
        role,
        [...(found.get(role) ?? []), column].sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0)),
      );
  }
  return found;
}

/** Refuses a heading in `columns` that the sheet does not have. */
export function checkChosenColumns(
  sheet: Sheet,
  candidates: Candidates,
  { columns = {} }: TableOptions,
): void {
  for (const [role, heading] of Object.entries(columns).sort()) {
    if (heading && !candidates.has(role))
      throw new Refusal("no_such_column", { row: sheet.headings.number }, excerpt(heading));
  }
}

/** Refuses to read amounts from a hidden column that the user has not chosen, and notes any other hidden column. */
export function checkVisible(sheet: Sheet, index: number, isAmount: boolean, isChosen: boolean): void {
  if (isChosen || !sheet.hiddenColumns?.has(index)) return;
  const column = headingAt(sheet.headings, index);
  if (isAmount) throw new Refusal("hidden_column", { column });
  sheet.reading.add("hidden_column", "", column);
}

const isEmptyColumn = ({ rows }: Sheet, index: number): boolean =>
  rows.every((row) => matches("placeholder", cellAt(row, index).text));

/** "入账" for both 入账金额 and 入账货币. */
function headingStem(
  sheet: Sheet,
  index: number,
  pattern: "amount_heading" | "currency_heading",
): string | undefined {
  const [stem] = captures(pattern, wordKey(splitHeading(cellAt(sheet.headings, index).text).name));
  return stem && matches("booked_stem", stem) ? "BOOKED" : stem;
}

/** Its methods throw a `Refusal`. */
export class Layout {
  /** By role. */
  readonly columns = new Map<string, Column>();

  /** Chooses among the candidates for each role. Visible and filled columns are preferred. */
  assign(sheet: Sheet, candidates: Candidates, { columns: given = {} }: TableOptions): void {
    for (const role of [...candidates.keys()].sort()) {
      const all = candidates.get(role) ?? [];
      const filled = all.filter(({ index }) => !isEmptyColumn(sheet, index));
      const visible = filled.filter(({ index }) => !sheet.hiddenColumns?.has(index));
      const isRequired = [...moneyRoles, "date", "member"].includes(role);
      const [column = isRequired ? all[0] : undefined, rival] = visible.length > 0 ? visible : filled;
      if (!column) continue;
      if (rival && rival.rank === column.rank)
        throw new Refusal("duplicate_column", { row: sheet.headings.number, column: column.heading });
      checkVisible(sheet, column.index, amountRoles.includes(role), role in given);
      this.columns.set(role, column);
    }
  }

  /**
   * Chooses the currency column that belongs to the amounts, since a statement may have both those of the transaction
   * and those that were booked. `currency` is the expected one.
   */
  pairCurrency(sheet: Sheet, amounts: number, currency: string, options: TableOptions): void {
    if ("currency" in (options.columns ?? {})) return;
    const stem = headingStem(sheet, amounts, "amount_heading") ?? "";
    const current = this.columns.get("currency");
    const otherStem = current && headingStem(sheet, current.index, "currency_heading");
    if (otherStem === stem) return;
    const all = [...sheet.headings.cells.keys()];
    const heading = (at: number): string => headingAt(sheet.headings, at);
    const index = all.find(
      (at) => headingStem(sheet, at, "currency_heading") === stem && !isEmptyColumn(sheet, at),
    );
    if (index !== undefined) this.columns.set("currency", { index, heading: heading(index) });
    if (index !== undefined || !current) return;
    // The column may describe other amounts, which matters only where those differ.
    for (const at of all) {
      const rival = headingStem(sheet, at, "amount_heading");
      if (
        rival === undefined ||
        rival === stem ||
        (rival !== otherStem && headingRole(heading(at)) !== "amount")
      )
        continue;
      for (const row of sheet.rows) {
        const { text } = this.cell(row, "currency");
        if (
          text &&
          hasDigit(cellAt(row, amounts)) &&
          cellAt(row, at).text !== cellAt(row, amounts).text &&
          (stem !== "BOOKED" || meaningOf(options, "currencies", text) !== currency)
        )
          throw new Refusal(
            "unpaired_currency",
            this.location(row, "currency"),
            excerpt(heading(at)),
            excerpt(heading(amounts)),
          );
      }
    }
  }

  has(role: string): boolean {
    return this.columns.has(role);
  }

  /** An empty cell if no column has this role, or if the cell is a placeholder such as "-". */
  cell(row: Row, role: string): Cell {
    const cell = cellAt(row, this.columns.get(role)?.index ?? -1);
    // "-" can be a direction or a status.
    return role !== "direction" && role !== "status" && matches("placeholder", normalized(cell.text))
      ? emptyCell
      : cell;
  }

  location(row: Row, role: string): Location {
    return { row: row.number, column: this.columns.get(role)?.heading };
  }

  refusal(problem: Problem, row: Row, role: string): Refusal {
    return new Refusal(problem, this.location(row, role), excerpt(this.cell(row, role).text));
  }

  /** Whether the user has defined the row's direction or status as "ignore". */
  isIgnored(row: Row, options: TableOptions): boolean {
    return ["direction", "status"].some(
      (role) => this.has(role) && ignores(options, this.cell(row, role).text),
    );
  }

  /** True without a status column. */
  isBooked(row: Row, options: TableOptions): boolean {
    if (!this.has("status")) return true;
    const { text } = this.cell(row, "status");
    const status =
      meaningOf(options, "statuses", text) ||
      (matches("placeholder", normalized(text)) && meaningOf(options, "statuses", ""));
    if (!status) throw this.refusal("status", row, "status");
    return status === "booked";
  }

  /** "credit", "debit", or empty if it is unknown. A heading can define its codes, as in "借贷标志(1收2付)". */
  direction(row: Row, options: TableOptions): string {
    const { text } = this.cell(row, "direction");
    const { note } = splitHeading(this.columns.get("direction")?.heading ?? "");
    const defined = allMatches("direction_legend", note)
      .map((entry) => captures("direction_legend", entry))
      .find(([, code]) => code === normalized(text))?.[2];
    return defined && givenMeanings(options, text).length === 0
      ? findWord("directions", defined).meaning
      : meaningOf(options, "directions", text);
  }

  /** False without a direction column. */
  isDebit(row: Row, options: TableOptions): boolean {
    if (!this.has("direction")) return false;
    const direction = this.direction(row, options);
    if (!direction) throw this.refusal("direction", row, "direction");
    return direction === "debit";
  }

  isFlaggedReversal(row: Row): boolean {
    const flag = normalized(this.cell(row, "reversal").text);
    return flag !== "" && !matches("not_reversed", flag);
  }
}
