// Separates a table's data rows from its titles, totals and notes, and selects one account and currency.
import { type BankRow, bankRowClassifier, isBalanceLabel } from "../tables/bank_rows.ts";
import { hasDigit } from "../tables/layout.ts";
import { meaningOf } from "../tables/options.ts";
import { excerpt, type Location, Refusal } from "../tables/refusal.ts";
import { isContinuation } from "../tables/row_kind.ts";
import { headingAt, type Sheet } from "../tables/sheet.ts";
import type { Cell, Row } from "../tables/table.ts";
import { splitHeading } from "../tables/unit.ts";
import {
  allMatches,
  captures,
  currencyNamed,
  denotesCurrency,
  findWord,
  matches,
  normalized,
  wordKey,
} from "../tables/vocabulary.ts";
import type { StatementLayout } from "./layout.ts";
import type { ReadOptions } from "./read_options.ts";
import { chooseAccount } from "./statement.ts";

export interface StatedBalance {
  readonly row: Row;
  readonly label: string;
  readonly value: Cell;
}

interface Candidate {
  readonly row: Row;
  readonly balance: StatedBalance | undefined;
  readonly account: string;
  readonly currency: string;
}

const joined = ({ cells }: Row): string => normalized(cells.map(({ text }) => text).join(" "));

export class RowSelection {
  readonly rows: Row[] = [];
  readonly balances: StatedBalance[] = [];
  /** From title rows that mention a period. */
  readonly periodDates: Cell[] = [];
  /** Also of the other accounts and currencies. */
  readonly dates: Cell[] = [];

  readonly #sheet: Sheet;
  readonly #layout: StatementLayout;
  readonly #usedColumns: readonly number[];
  readonly #options: ReadOptions;
  readonly #kindOf: (row: Row) => BankRow;
  readonly #candidates: Candidate[] = [];
  // The latest that a title or a row has named.
  #account = "";
  #currency = "";

  /** Records every other row below the headings in `sheet.reading`. */
  constructor(sheet: Sheet, layout: StatementLayout, options: ReadOptions) {
    this.#sheet = sheet;
    this.#layout = layout;
    this.#usedColumns = [...layout.columns.values(), ...layout.references].map(({ index }) => index);
    this.#options = options;
    this.#kindOf = bankRowClassifier(sheet, layout, layout.references, {
      readLabels: (row) => this.#readLabels(row),
    });
    for (const row of sheet.titles) this.#readTitle(row);
    for (const row of sheet.rows) this.#classify(row);
    this.#filter();
  }

  /** Whether a column or a label gives each row's currency. */
  get hasCurrencies(): boolean {
    return this.#currency !== "";
  }

  #readTitle(row: Row): void {
    this.#readLabels(row);
    if (!matches("period_label", joined(row))) return;
    for (const text of allMatches("date_in_text", joined(row))) this.periodDates.push({ text });
  }

  /** Reads "label: value" within a cell, or a label followed by a value. Returns whether it found any. */
  #readLabels(row: Row): boolean {
    const where = { row: row.number };
    const { columns: given = {} } = this.#options;
    const cells = row.cells
      .filter((cell) => cell.text)
      .flatMap((cell): Cell[] => {
        const pairs = allMatches("label_pair", normalized(cell.text));
        return pairs.length > 1 ? pairs.map((pair) => ({ text: pair })) : [cell];
      });
    let found = false;
    for (const [at, cell] of cells.entries()) {
      const [name, inline] = captures("labelled", normalized(cell.text));
      const value = inline ? { text: inline } : cells[at + 1];
      if (!name || !value) continue;
      const label = findWord("labels", name).meaning;
      const role = findWord("headings", name).meaning;
      if (isBalanceLabel(label) && hasDigit(value)) {
        const account = this.#layout.has("account") ? "" : this.#account;
        this.#candidates.push({ row, balance: { row, label, value }, account, currency: this.#currency });
      } else if (role === "account" && hasDigit(value) && !(role in given)) {
        this.#account = value.text;
      } else if (role === "currency" && !this.#layout.has(role) && !(role in given)) {
        // The next cell can be just another label.
        if (!inline && !meaningOf(this.#options, "currencies", value.text)) continue;
        this.#currency = this.#currencyCode(value.text, where);
      } else {
        continue;
      }
      found = true;
    }
    return found;
  }

  #currencyCode(text: string, where: Location): string {
    const { currency } = this.#options;
    const code =
      meaningOf(this.#options, "currencies", text) || (denotesCurrency(text, currency) && currency);
    if (!code) throw new Refusal("currency", where, excerpt(text));
    return code;
  }

  #classify(row: Row): void {
    const layout = this.#layout;
    const date = layout.cell(row, "date");
    const { reason, balance }: BankRow = isContinuation(this.#sheet, row, this.#usedColumns)
      ? { reason: "merged" }
      : this.#kindOf(row);
    if (reason) {
      this.#sheet.reading.skip(reason, row.number);
      return;
    }
    const { sheet, headings } = this.#sheet;
    if (!sheet && headings.number > 0 && row.cells.slice(headings.cells.length).some(({ text }) => text))
      throw new Refusal("extra_cells", { row: row.number });
    // In CSV, a merged cell names the account only in its first row.
    this.#account = layout.cell(row, "account").text || this.#account;
    const currency = layout.cell(row, "currency").text;
    if (currency || (layout.has("currency") && !balance && date.text))
      this.#currency = this.#currencyCode(currency, layout.location(row, "currency"));
    this.#candidates.push({
      row,
      balance: balance && { row, ...balance },
      account: this.#account,
      currency: this.#currency,
    });
  }

  /** A row with only a balance needs no status. */
  #isBooked(row: Row): boolean {
    const layout = this.#layout;
    return (
      (!layout.cell(row, "date").text && matches("placeholder", layout.cell(row, "status").text)) ||
      layout.isBooked(row, this.#options)
    );
  }

  /** A status or currency may be under a heading that the vocabulary lacks. */
  #checkOtherCells(row: Row): void {
    const { currency, columns = {} } = this.#options;
    const lacksStatus = !this.#layout.has("status") && !("status" in columns);
    const lacksCurrency = !this.#currency && !("currency" in columns);
    for (const [at, { text }] of row.cells.entries()) {
      if (!text || this.#usedColumns.includes(at)) continue;
      const status = meaningOf(this.#options, "statuses", text);
      const isForeign =
        !["", currency].includes(currencyNamed(text)) && matches("currency_mention", normalized(text));
      if ((lacksStatus && status === "unbooked") || (lacksCurrency && isForeign && status !== "booked")) {
        const where = { row: row.number, column: headingAt(this.#sheet.headings, at) };
        throw new Refusal("not_booked", where, excerpt(text), currency);
      }
    }
  }

  #filter(): void {
    const wanted = this.#options.currency;
    const isForeign = (code: string): boolean => code !== "" && code !== wanted;
    for (const [role, { heading }] of this.#layout.columns) {
      if (isForeign(currencyNamed(splitHeading(heading).note)))
        throw new Refusal("other_currency", this.#layout.location(this.#sheet.headings, role), wanted);
    }
    const accounts = this.#candidates
      .filter((one) => !one.balance && !isForeign(one.currency))
      .map((one) => one.account);
    const chosen = chooseAccount(accounts, this.#options.account);
    for (const { row, balance, account, currency } of this.#candidates) {
      if (!balance) this.dates.push(this.#layout.cell(row, "date"));
      if (isForeign(currency)) this.#sheet.reading.skip("currency", row.number);
      else if (chosen && account && wordKey(account) !== chosen)
        this.#sheet.reading.skip("account", row.number);
      else if (balance) this.balances.push(balance);
      else if (this.#layout.isIgnored(row, this.#options)) this.#sheet.reading.skip("ignored", row.number);
      else if (!this.#isBooked(row)) this.#sheet.reading.skip("unbooked", row.number);
      else {
        this.#checkOtherCells(row);
        this.rows.push(row);
      }
    }
    if (accounts.length === 0 && isForeign(this.#currency)) throw new Refusal("other_currency", {}, wanted);
  }
}
