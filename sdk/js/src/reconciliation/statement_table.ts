// Interprets the rows of a CSV file or worksheet as a statement.
import { AmountParser } from "../tables/cell_amount.ts";
import { DateParser } from "../tables/cell_date.ts";
import type { DayRange } from "../tables/days.ts";
import { excerpt, type Problem, Refusal } from "../tables/refusal.ts";
import { type Cell, cellAt, type Row, type Table } from "../tables/table.ts";
import { findWord, matches, normalized, type Role } from "../tables/vocabulary.ts";
import { type Layout, moneyRoles } from "./layout.ts";
import { meaningOf, type ReadOptions } from "./read_options.ts";
import { RowSelection, type StatedBalance } from "./row_selection.ts";
import { balanceItem, type Item, type Statement, statementOf } from "./statement.ts";

export function tableStatement(table: Table, layout: Layout, options: ReadOptions): Statement {
  if (table.fault) throw table.fault;
  return new TableReader(table, layout, options).read();
}

interface Transaction {
  readonly row: Row;
  /** With the amount as written. */
  readonly item: Item;
  /** By its column, or by the direction column. */
  readonly isDebit: boolean;
}

class TableReader {
  readonly #layout: Layout;
  readonly #options: ReadOptions;
  readonly #selection: RowSelection;
  readonly #amounts: AmountParser;
  readonly #dates: DateParser;
  readonly #isLedgerExport: boolean;
  /** Of the amount or credit column. */
  #mainSum = 0n;
  #debitSum = 0n;

  constructor(table: Table, layout: Layout, options: ReadOptions) {
    this.#layout = layout;
    this.#options = options;
    this.#selection = new RowSelection(table, layout, options);
    const { rows, balances, periodDates } = this.#selection;
    const column = (role: Role): Cell[] =>
      layout.has(role) ? rows.map((row) => layout.cell(row, role)) : [];
    const figures = [...moneyRoles.flatMap(column), ...balances.map(({ value }) => value)];
    this.#amounts = new AmountParser(options.currency, options.decimal_mark, figures);
    this.#dates = new DateParser(options.date_order, [...periodDates, ...column("date")], table.has1904Dates);
    this.#isLedgerExport = layout.headings.cells.some(
      ({ text }) => findWord("labels", text).meaning === "ledger_export",
    );
  }

  read(): Statement {
    const transactions = this.#selection.rows.flatMap((row) => this.#readRow(row));
    this.#selection.skipped.get("total")?.sort((a, b) => a - b);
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

  #amount(row: Row, role: Role): bigint | undefined {
    const cell = this.#layout.cell(row, role);
    return cell.text ? this.#amounts.parse(cell, this.#layout.location(row, role)) : undefined;
  }

  #refusal(problem: Problem, row: Row, role: Role): Refusal {
    return new Refusal(problem, this.#layout.location(row, role), excerpt(this.#layout.cell(row, role).text));
  }

  #references(row: Row): string[] {
    const filled = this.#layout.references
      .map(({ index, heading }) => ({ heading, text: cellAt(row, index).text }))
      .filter(({ text }) => !matches("placeholder", normalized(text)));
    const intact = filled.filter(({ text }) => !matches("rounded_reference", normalized(text)));
    const rounded = intact.length === 0 && filled.at(-1);
    if (rounded)
      throw new Refusal(
        "rounded_reference",
        { row: row.number, column: rounded.heading },
        excerpt(rounded.text),
      );
    return intact.map(({ text }) => (this.#isLedgerExport ? text.replace(/^record /, "") : text));
  }

  #readRow(row: Row): Transaction[] {
    const layout = this.#layout;
    const references = this.#references(row);
    const mainRole = layout.has("amount") ? "amount" : "credit";
    const written = [this.#amount(row, mainRole), this.#amount(row, "debit")];
    const [main = 0n, debit = 0n] = written;
    const date = layout.cell(row, "date");
    // A row with only figures is a total if it equals the sum of the rows above.
    if (!date.text && references.length === 0 && main === this.#mainSum && debit === this.#debitSum) {
      this.#selection.skipped.add("total", row.number);
      return [];
    }
    const day = this.#dates.parse(date, layout.location(row, "date"));
    const balanceMinor = this.#amount(row, "balance");
    if (
      written.every((amount) => amount === undefined) &&
      (balanceMinor === undefined || references.length > 0)
    )
      throw this.#refusal("amount", row, mainRole);
    if (main !== 0n && debit !== 0n) throw new Refusal("both_sides", { row: row.number });
    this.#mainSum += main;
    this.#debitSum += debit;

    const amountMinor = main + debit;
    let isDebit = debit !== 0n;
    if (amountMinor === 0n) {
      this.#selection.skipped.add("zero", row.number);
    } else if (layout.has("direction")) {
      const direction = meaningOf(this.#options, "directions", layout.cell(row, "direction").text);
      if (!direction) throw this.#refusal("direction", row, "direction");
      isDebit = direction === "debit";
    }
    if (this.#isFlaggedReversal(row) && amountMinor > 0n) throw this.#refusal("reversal", row, "reversal");
    return [{ row, isDebit, item: { row: row.number, day, amountMinor, references, balanceMinor } }];
  }

  #isFlaggedReversal(row: Row): boolean {
    const flag = normalized(this.#layout.cell(row, "reversal").text);
    return flag !== "" && !matches("not_reversed", flag);
  }

  /** Unsigned amounts beside a direction column with an unknown heading would all be read as credits. */
  #checkNoUnnamedDirection(transactions: readonly Transaction[]): void {
    const layout = this.#layout;
    if (!layout.has("amount") || layout.has("direction") || this.#options.columns?.direction !== undefined)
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
            { row: row.number, column: layout.heading(at) },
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
      this.#isFlaggedReversal(row) || row.cells.some(({ text }) => matches("reversal", normalized(text)));
    const ordinary = transactions.filter(({ row, isDebit }) => isDebit && !isReversal(row));
    const negative = ordinary.find(({ item }) => item.amountMinor < 0n);
    const hasPositive = ordinary.some(({ item }) => item.amountMinor > 0n);
    if (negative && hasPositive) throw this.#refusal("debit_sign", negative.row, role);
    if (hasPositive) return false;
    if (negative || this.#layout.columns.get(role)?.isNegative) return true;
    // Without ordinary debits, this could reverse a debit or a credit.
    const reversal = transactions.find(({ item, isDebit }) => isDebit && item.amountMinor < 0n);
    if (reversal) throw this.#refusal("debit_sign", reversal.row, role);
    return false;
  }

  #period(): DayRange | undefined {
    const { periodDates, balances } = this.#selection;
    const exported = this.#isLedgerExport ? balances.map(({ row }) => this.#layout.cell(row, "date")) : [];
    const [from, to, extra] = [...periodDates, ...exported.filter(({ text }) => text)];
    return from && to && !extra ? this.#dates.parsePeriod(from, to, {}) : undefined;
  }

  #inOrder(items: readonly Item[], isReversed: boolean): Statement {
    const { skipped, balances } = this.#selection;
    const ordered = isReversed ? balances.toReversed() : balances;
    const stated = (one: StatedBalance | undefined): Item[] =>
      one ? [balanceItem(one.row.number, this.#amounts.parse(one.value, { row: one.row.number }))] : [];
    return statementOf({ period: this.#period(), skipped, isLedgerExport: this.#isLedgerExport }, [
      ...stated(ordered.find(({ label }) => label === "opening")),
      ...(isReversed ? items.toReversed() : items),
      ...stated(ordered.findLast(({ label }) => label === "closing")),
    ]);
  }
}
