// Interprets the rows of a CSV file or worksheet as a statement.
import { AmountParser } from "../tables/cell_amount.ts";
import { DateParser } from "../tables/cell_date.ts";
import type { DayRange } from "../tables/days.ts";
import { FigureColumn, withoutUnit } from "../tables/figure_column.ts";
import { moneyRoles } from "../tables/layout.ts";
import { meaningOf } from "../tables/options.ts";
import { rowList } from "../tables/reading.ts";
import { excerpt, orRefusal, Refusal } from "../tables/refusal.ts";
import { isTotalRow, wrongTotals } from "../tables/row_kind.ts";
import { headingAt, isMerged, type Sheet } from "../tables/sheet.ts";
import { sheetUnits } from "../tables/stated_units.ts";
import { type Cell, cellAt, paddedText, type Row } from "../tables/table.ts";
import { findWord, matches, normalized } from "../tables/vocabulary.ts";
import { StatementLayout } from "./layout.ts";
import type { ReadOptions } from "./read_options.ts";
import { RowSelection, type StatedBalance } from "./row_selection.ts";
import { balanceItem, type Item, type Statement, statementOf } from "./statement.ts";

/** The sheet has the result of `findHeadings`. */
export const tableStatement = (sheet: Sheet, options: ReadOptions): Statement =>
  new TableReader(sheet, new StatementLayout(sheet, options), options).read();

interface Transaction {
  readonly row: Row;
  /** With the amount as written. */
  readonly item: Item;
  /** By its column, or by the direction column. */
  readonly isDebit: boolean;
}

class TableReader {
  readonly #sheet: Sheet;
  readonly #layout: StatementLayout;
  readonly #options: ReadOptions;
  readonly #selection: RowSelection;
  /** By role. */
  readonly #figures = new Map<string, FigureColumn>();
  readonly #amounts: AmountParser;
  readonly #dates: DateParser;
  readonly #isLedgerExport: boolean;
  /** Of the amount or credit column. */
  #mainSum = 0n;
  #debitSum = 0n;

  constructor(sheet: Sheet, layout: StatementLayout, options: ReadOptions) {
    this.#sheet = sheet;
    this.#layout = layout;
    this.#options = options;
    this.#selection = new RowSelection(sheet, layout, options);
    const { rows, balances, periodDates, dates, hasCurrencies } = this.#selection;
    // The selection has applied the currency of each row and section.
    const units = sheetUnits(sheet, options).map((one) =>
      hasCurrencies ? { ...one, unit: { ...one.unit, currency: "" } } : one,
    );
    for (const [role, { index }] of layout.columns) {
      if (moneyRoles.includes(role))
        this.#figures.set(role, new FigureColumn(sheet, index, "amount", units, options, false));
    }
    const column = (role: string): Cell[] => rows.map((row) => layout.cell(row, role));
    const figures = [...[...this.#figures.keys()].flatMap(column), ...balances.map(({ value }) => value)];
    this.#amounts = new AmountParser(options.currency, options.decimal_mark, figures.map(withoutUnit));
    this.#dates = new DateParser(options.date_order, [...periodDates, ...dates], sheet.has1904Dates);
    this.#isLedgerExport = sheet.headings.cells.some(
      ({ text }) => findWord("labels", text).meaning === "ledger_export",
    );
  }

  read(): Statement {
    const transactions = this.#selection.rows.flatMap((row) => this.#readRow(row));
    this.#checkTotals();
    this.#checkNoUnnamedDirection(transactions);
    const debitSign = this.#debitsAreNegative(transactions) ? 1n : -1n;
    const items = transactions.map(({ item, isDebit }) =>
      isDebit ? { ...item, amountMinor: debitSign * item.amountMinor } : item,
    );
    // The dates suggest whether the newest row comes first, and the running balance confirms it.
    const isDescending = (items[0]?.day ?? 0) > (items.at(-1)?.day ?? 0);
    const likely = this.#inOrder(items, isDescending);
    if (likely.gaps.length === 0) return likely;
    const other = this.#inOrder(items, !isDescending);
    return other.gaps.length === 0 ? other : likely;
  }

  #amount(row: Row, role: string): bigint | undefined {
    const layout = this.#layout;
    const column = this.#figures.get(role);
    if (!column || !layout.cell(row, role).text) return undefined;
    if (role === "balance" && isMerged(this.#sheet, row, layout.columns.get(role)?.index ?? -1))
      return undefined;
    return column.amount(column.read(row), this.#amounts, layout.location(row, role));
  }

  /** It has the unit of the balance column, or else that of the amounts. */
  #statedBalance(one: StatedBalance | undefined): Item[] {
    const column = this.#figures.get("balance") ?? this.#figures.get(this.#layout.mainRole);
    if (!one || !column) return [];
    const row = one.row.number;
    return [balanceItem(row, column.amount(column.readCell(one.value, row), this.#amounts, { row }))];
  }

  /** Only a warning, because banks also put counts and the totals of other periods there. */
  #checkTotals(): void {
    const sheet = this.#sheet;
    for (const [role, { heading }] of this.#layout.columns) {
      if (role === "balance" || !this.#figures.has(role)) continue;
      const wrong = wrongTotals(sheet, (row) => {
        if (sheet.reading.reasons.get(row.number) === "total" && !isTotalRow(sheet, row)) return undefined;
        const amount = orRefusal(() => this.#amount(row, role));
        if (typeof amount !== "bigint") return undefined;
        const direction = this.#layout.direction(row, this.#options);
        return { amount, isDebit: amount < 0n || direction === "debit" };
      });
      if (wrong.length > 0) sheet.reading.add("wrong_total", rowList(wrong), heading);
    }
  }

  #references(row: Row): string[] {
    const filled = this.#layout.references
      .map(({ index, heading }) => ({ heading, ...cellAt(row, index) }))
      .filter(({ text }) => !matches("placeholder", normalized(text)));
    const intact = filled.filter(({ text }) => !matches("rounded_reference", normalized(text)));
    const rounded = intact.length === 0 && filled.at(-1);
    if (rounded)
      throw new Refusal(
        "rounded_reference",
        { row: row.number, column: rounded.heading },
        excerpt(rounded.text),
      );
    return intact.flatMap((cell) => [
      this.#isLedgerExport ? cell.text.replace(/^record /, "") : cell.text,
      ...(paddedText(cell) === cell.text ? [] : [paddedText(cell)]),
    ]);
  }

  #readRow(row: Row): Transaction[] {
    const layout = this.#layout;
    const references = this.#references(row);
    const { mainRole } = layout;
    const written = [this.#amount(row, mainRole), this.#amount(row, "debit")];
    const [main = 0n, debit = 0n] = written;
    const date = layout.cell(row, "date");
    // A row with only figures is a total if it equals the sum of the rows above.
    if (!date.text && references.length === 0 && main === this.#mainSum && debit === this.#debitSum) {
      this.#sheet.reading.skip("total", row.number);
      return [];
    }
    const day = this.#dates.parse(date, layout.location(row, "date"));
    const balanceMinor = this.#amount(row, "balance");
    if (
      written.every((amount) => amount === undefined) &&
      (balanceMinor === undefined || references.length > 0)
    )
      throw this.#layout.refusal("amount", row, mainRole);
    if (main !== 0n && debit !== 0n) throw new Refusal("both_sides", { row: row.number });
    this.#mainSum += main;
    this.#debitSum += debit;

    const amountMinor = main + debit;
    let isDebit = debit !== 0n;
    if (amountMinor === 0n) {
      this.#sheet.reading.skip("zero", row.number);
    } else if (layout.has("direction")) {
      isDebit = layout.isDebit(row, this.#options);
    }
    if (this.#layout.isFlaggedReversal(row) && amountMinor > 0n)
      throw this.#layout.refusal("reversal", row, "reversal");
    return [{ row, isDebit, item: { row: row.number, day, amountMinor, references, balanceMinor } }];
  }

  /** Unsigned amounts beside a direction column with an unknown heading would all be read as credits. */
  #checkNoUnnamedDirection(transactions: readonly Transaction[]): void {
    const layout = this.#layout;
    if (!layout.has("amount") || layout.has("direction") || "direction" in (this.#options.columns ?? {}))
      return;
    if (transactions.some(({ item }) => item.amountMinor < 0n)) return;
    for (const { row } of transactions) {
      for (const [at, { text }] of row.cells.entries()) {
        if (
          meaningOf(this.#options, "directions", text) === "debit" &&
          layout.references.every(({ index }) => index !== at)
        )
          throw new Refusal(
            "unnamed_direction",
            { row: row.number, column: headingAt(this.#sheet.headings, at) },
            excerpt(text),
          );
      }
    }
  }

  /** Some banks write every debit with a minus sign; others use it for a reversed debit (红字冲正). */
  #debitsAreNegative(transactions: readonly Transaction[]): boolean {
    if (this.#options.debit_sign) return this.#options.debit_sign === "negative";
    const role = this.#layout.has("debit") ? "debit" : "amount";
    const isReversal = (row: Row): boolean =>
      this.#layout.isFlaggedReversal(row) ||
      row.cells.some(({ text }) => matches("reversal", normalized(text)));
    const ordinary = transactions.filter(({ row, isDebit }) => isDebit && !isReversal(row));
    const negative = ordinary.find(({ item }) => item.amountMinor < 0n);
    const hasPositive = ordinary.some(({ item }) => item.amountMinor > 0n);
    if (negative && hasPositive) throw this.#layout.refusal("debit_sign", negative.row, role);
    if (hasPositive) return false;
    if (negative || this.#layout.columns.get(role)?.isNegative) return true;
    // Without ordinary debits, this could reverse a debit or a credit.
    const reversal = transactions.find(({ item, isDebit }) => isDebit && item.amountMinor < 0n);
    if (reversal) throw this.#layout.refusal("debit_sign", reversal.row, role);
    return false;
  }

  #period(): DayRange | undefined {
    const { periodDates, balances } = this.#selection;
    const exported = this.#isLedgerExport ? balances.map(({ row }) => this.#layout.cell(row, "date")) : [];
    const [from, to, extra] = [...periodDates, ...exported.filter(({ text }) => text)];
    return from && to && !extra ? this.#dates.parsePeriod(from, to, {}) : undefined;
  }

  #inOrder(items: readonly Item[], isReversed: boolean): Statement {
    const { balances } = this.#selection;
    const ordered = isReversed ? balances.toReversed() : balances;
    return statementOf(
      { period: this.#period(), reading: this.#sheet.reading, isLedgerExport: this.#isLedgerExport },
      [
        ...this.#statedBalance(ordered.find(({ label }) => label === "opening")),
        ...(isReversed ? items.toReversed() : items),
        ...this.#statedBalance(ordered.findLast(({ label }) => label === "closing")),
      ],
    );
  }
}
