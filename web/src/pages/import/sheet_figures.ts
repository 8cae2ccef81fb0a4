// Applies to an import's amounts, percentages and counts what their sheet states about them.
import type { JsonObject } from "circula";
import {
  type Addend,
  AmountParser,
  type Column,
  captures,
  cellAt,
  countText,
  doubtfulColumn,
  emptyCell,
  excerpt,
  excerpts,
  type Figure,
  FigureColumn,
  figureCurrency,
  headingAt,
  ignores,
  type Layout,
  matches,
  meaningOf,
  normalized,
  numberCell,
  orRefusal,
  parseUnit,
  plainAmount,
  type Row,
  reportUnreadTexts,
  rowList,
  type Sheet,
  sheetUnits,
  shiftedDecimal,
  splitHeading,
  unreadTexts,
  withoutUnit,
  wordKey,
  wrongTotals,
} from "circula/internal";
import { type Cell, Refusal, type TableOptions } from "circula/tables";
import type { BankLayout, LayoutReview } from "./bank_layouts.ts";
import {
  columnNamed,
  columnsOf,
  type Kind,
  onRequest,
  pricingUnits,
  type RowProblem,
  rowProblem,
  tableProblem,
} from "./definition.ts";
import { checkDescriptions, contradictedDeposits, statedTotals } from "./deposit_checks.ts";
import { DepositGroups } from "./deposit_groups.ts";
import { selectDeposits, type Transfer } from "./deposit_selection.ts";
import type { Mapping } from "./mapping.ts";

export interface Decisions {
  readonly layouts?: readonly BankLayout[];
  /** A person will answer an open question, so the checks that depend on it are postponed. */
  readonly canAsk?: boolean;
}

interface Context extends Decisions {
  readonly kind: Kind;
  readonly sheet: Sheet;
  readonly layout: Layout;
  readonly mapping: Mapping;
  readonly options: TableOptions;
}

export interface InputRow {
  readonly row: number;
  readonly cells: JsonObject;
  readonly problems: RowProblem[];
}

type RowPair = readonly [Row, InputRow];

const countedBy: Readonly<Record<string, string>> = { rows: "row", size_bytes: "byte", persons: "person" };

/**
 * Writes amounts as 1234.50, fills in a stated currency or pricing unit, and adds problems to the rows. Records the rows
 * to leave out in `sheet.reading`. Throws a `Refusal` for a fault that concerns several rows.
 */
export function readFigures(context: Context, inputs: readonly InputRow[]): LayoutReview | undefined {
  const { kind, sheet, layout, options } = context;
  const byNumber = new Map(sheet.rows.map((row) => [row.number, row]));
  const rows = inputs.flatMap((input): RowPair[] => {
    const row = byNumber.get(input.row);
    return row && !sheet.reading.reasons.has(row.number) ? [[row, input]] : [];
  });
  let amounts: AmountReader | undefined;
  for (const { name, type } of columnsOf(kind)) {
    if (type === "amount") amounts = new AmountReader(context, name, rows).read();
    const column = layout.columns.get(name);
    if (!column) continue;
    if (type === "percent") readPercentages(sheet, name, column, rows);
    if (name in countedBy) readCounts(context, name, column, rows);
    for (const [row, { problems }] of rows) {
      const { text, isError, isStruck, isNumber, format } = cellAt(row, column.index);
      // The code 1.10 is stored as 1.1, which can be another entry's.
      const decimals = text.split(".")[1]?.length ?? Infinity;
      if (type === "identifier" && isNumber && decimals < (format?.decimals ?? 0))
        problems.push(rowProblem(name, "rounded", text));
      const problem = isError ? "error_value" : "struck";
      if (
        (isError || (isStruck && options.hidden_rows !== "read")) &&
        problems.every((one) => one.column !== name)
      )
        problems.push(tableProblem(name, problem, text, layout.refusal(problem, row, name)));
    }
    const reportCells = (note: "guard" | "lost_digits", applies: (cell: Cell) => boolean | undefined) => {
      const found = rows.flatMap(([row]) => (applies(cellAt(row, column.index)) ? row.number : []));
      if (found.length > 0) sheet.reading.add(note, rowList(found), column.heading);
    };
    reportCells("guard", ({ wasGuarded }) => wasGuarded);
    if (type === "reference" || type === "identifier")
      reportCells("lost_digits", ({ text }) => matches("lost_digits", text));
  }
  const review = amounts?.reviewDeposits();
  if (!review) checkUniform(context, rows);
  return review;
}

/** A status that varies may exclude some of the rows. */
function checkUniform({ sheet, layout, options }: Context, all: readonly RowPair[]): void {
  const used = Array.from(layout.columns.values(), ({ index }) => index);
  const rows = all.filter(
    ([{ number }, { problems }]) => problems.length === 0 && !sheet.reading.reasons.has(number),
  );
  for (const at of sheet.headings.cells.keys()) {
    const heading = headingAt(sheet.headings, at);
    if (!matches("status_heading", wordKey(heading)) || used.includes(at) || ignores(options, heading))
      continue;
    const values = [...new Set(rows.flatMap(([row]) => cellAt(row, at).text || []))];
    if (values.length < 2) continue;
    if (values.some((value) => matches("adverse_status", normalized(value))))
      throw new Refusal("mixed_rows", {}, excerpt(heading), excerpts(values));
    sheet.reading.add("unknown_terms", excerpts(values), heading);
  }
}

/** "2.5" under "Fee (%)" or "25" under "Fee (‰)". */
function readPercentages(
  sheet: Sheet,
  name: string,
  { index, heading }: Column,
  rows: readonly RowPair[],
): void {
  for (const [row, { cells }] of rows) {
    const { text, format } = cellAt(row, index);
    const [number, own] = format?.isPercent ? [] : captures("rate", normalized(text));
    const sign = own || format?.unit || splitHeading(heading).note;
    if (!number || !["%", "‰"].includes(sign)) continue;
    cells[name] = `${shiftedDecimal(number, sign === "%" ? 0 : -1)}%`;
    if (!own) sheet.reading.add("unit", excerpt(sign), heading);
  }
}

function readCounts(
  { sheet, options }: Context,
  name: string,
  { index }: Column,
  rows: readonly RowPair[],
): void {
  const units = sheetUnits(sheet, options).filter(({ unit }) => unit.counted === countedBy[name]);
  const column = new FigureColumn(sheet, index, "count", units, options, false);
  for (const [row, { cells, problems }] of rows) {
    const { text } = cellAt(row, index);
    if (!text) continue;
    const notes = sheet.reading.notes.length;
    const count = orRefusal(() => {
      const figure = column.read(row);
      if (["", "item", countedBy[name]].includes(figure.measure)) return countText(figure);
      throw new Refusal("unit_unknown", {}, excerpt(figure.measureText));
    });
    if (count instanceof Refusal) {
      sheet.reading.notes.splice(notes);
      problems.push(tableProblem(name, "unit", text, count));
    } else if (count === undefined) problems.push(rowProblem(name, "number", text));
    else if (count !== text) cells[name] = count;
  }
}

function addPayoutCells({ cells, problems }: InputRow, one: Transfer | undefined): void {
  if (one?.payout) Object.assign(cells, { payout: one.payout });
  if (!one?.flow) return;
  Object.assign(cells, {
    flow: one.flow,
    amount: plainAmount(one.amount + one.debit, one.currency).replace("-", ""),
  });
  problems.splice(0, Infinity, ...problems.filter(({ problem }) => problem !== "other_column"));
}

class AmountReader {
  readonly #context: Context;
  readonly #name: string;
  readonly #rows: readonly RowPair[];
  /** The amount, and a deposit's debit. */
  readonly #columns = new Map<string, FigureColumn>();
  /** By currency. */
  readonly #parsers = new Map<string, AmountParser>();
  /** For deposits with amounts. */
  readonly #groups: DepositGroups | undefined;
  #transfers: Transfer[] = [];

  constructor(context: Context, name: string, rows: readonly RowPair[]) {
    const { kind, sheet, layout, options } = context;
    this.#context = context;
    this.#name = name;
    this.#rows = rows;
    if (kind === "deposits" && layout.has(name))
      this.#groups = new DepositGroups(sheet, layout, options, context.layouts ?? []);
    const units = layout.has(name) ? sheetUnits(sheet, options) : [];
    for (const [role, { index }] of layout.columns) {
      if (role !== name && role !== "debit") continue;
      const column = new FigureColumn(sheet, index, kind === "deposits" ? "amount" : "price", units, options);
      const unit = layout.columns.get("unit");
      if (unit) column.addUnitColumn(unit.index);
      this.#columns.set(role, column);
    }
  }

  read(): this {
    const { kind, sheet, layout, mapping, options } = this.#context;
    const [isDeposit, groups] = [kind === "deposits", this.#groups];
    this.#transfers = this.#rows.map((pair) =>
      isDeposit ? this.#readRow(...pair) : this.#readPrice(...pair),
    );
    if (!layout.has(this.#name)) return this;
    if (groups) {
      const columns = Object.fromEntries(Object.keys(mapping.positions).map((role) => [role, ""]));
      this.#addDoubts(selectDeposits(sheet, layout, this.#transfers, { ...options, columns }, groups));
      this.#addDoubts(contradictedDeposits(sheet, layout, this.#transfers, options));
    } else this.#checkTotals(false);
    this.#checkUnread(isDeposit);
    for (const [at, [, input]] of this.#rows.entries()) addPayoutCells(input, this.#transfers[at]);
    return this;
  }

  reviewDeposits(): LayoutReview | undefined {
    const { sheet, canAsk = false } = this.#context;
    const faulty = this.#rows.flatMap(([{ number }, { problems }]) => (problems.length > 0 ? number : []));
    const review = this.#groups?.review(this.#transfers, new Set(faulty), canAsk);
    // A bank may count and add only the rows that the answer will keep.
    if (!review || (review.question && canAsk)) return review;
    checkDescriptions(sheet);
    this.#checkTotals(true);
    return review;
  }

  #addDoubts(doubts: ReadonlyMap<number, Refusal>): void {
    for (const [{ number }, { problems }] of this.#rows) {
      const doubt = doubts.get(number);
      if (doubt) problems.push(tableProblem("", doubt.problem, "", doubt));
    }
  }

  #checkTotals(isDeposit: boolean): void {
    const { sheet, layout } = this.#context;
    const isInvalid = ([{ number }, { problems }]: RowPair) =>
      !sheet.reading.reasons.has(number) && problems.some(({ column }) => column === this.#name);
    if (this.#rows.some(isInvalid)) return;
    // Totals are not imported, so their units must not be reported as applied.
    const notes = sheet.reading.notes.length;
    const column = layout.columns.get(this.#name);
    const before = Array.from({ length: column?.index ?? 0 }, () => emptyCell);
    const stated = (isDeposit ? statedTotals(sheet) : []).flatMap(([number, cells]) => {
      const amounts = cells.flatMap(
        (cell) => this.#addend({ number, cells: [...before, cell] })?.amount ?? [],
      );
      return amounts.length > 0 ? [[number, amounts] as const] : [];
    });
    const [row] = wrongTotals(sheet, (one) => this.#addend(one), new Map(stated));
    if (row) throw new Refusal("wrong_total", { row, column: column?.heading });
    sheet.reading.notes.splice(notes);
  }

  #checkUnread(isDeposit: boolean): void {
    const { sheet, layout, options } = this.#context;
    const texts = unreadTexts(sheet);
    const terms = texts.find(({ row, rest }) => !isDeposit && row !== 0 && matches("price_terms", rest));
    if (terms) throw new Refusal("price_terms", { row: terms.row }, excerpt(terms.text));
    reportUnreadTexts(sheet, texts);
    for (const [row, { cells, problems }] of this.#rows) {
      let at = doubtfulColumn(sheet, layout, row, isDeposit ? "changes_deposit" : "changes_price", options);
      if (at < 0 && !("currency" in cells)) at = doubtfulColumn(sheet, layout, row, "exchange_rate", options);
      if (at < 0) continue;
      const [heading, text] = [headingAt(sheet.headings, at), cellAt(row, at).text];
      const doubt = new Refusal("other_column", { row: row.number }, excerpt(heading), excerpt(text));
      problems.push(tableProblem("", doubt.problem, "", doubt));
    }
  }

  #addend(row: Row): Addend | undefined {
    const { layout, options } = this.#context;
    const amount = orRefusal(() => this.#minorUnits(row, this.#name));
    if (amount instanceof Refusal) return undefined;
    return {
      amount,
      isDebit: amount < 0n || layout.direction(row, options) === "debit",
    };
  }

  #givenCurrency(row: Row): string {
    const { currency = "" } = this.#context.mapping.defaults;
    return this.#context.layout.cell(row, "currency").text || currency;
  }

  /** Empty if it is absent, or unknown, which the planner reports. */
  #statedCurrency(row: Row, figure?: Figure): string {
    const given = this.#givenCurrency(row);
    if (given) return meaningOf(this.#context.options, "currencies", given);
    return figure ? figureCurrency(figure) : "";
  }

  #currencyOf(row: Row, figure?: Figure): string {
    return this.#statedCurrency(row, figure) || (columnNamed(this.#context.kind, "currency")?.default ?? "");
  }

  #minorUnits(row: Row, role: string): bigint {
    const { layout, options } = this.#context;
    const column = this.#columns.get(role);
    if (!column) return 0n;
    const figure = column.read(row);
    const currency = this.#currencyOf(row, figure);
    const numbers = (one: string) => this.#rows.map(([other]) => withoutUnit(layout.cell(other, one)));
    const parser =
      this.#parsers.get(currency) ??
      new AmountParser(currency, options.decimal_mark, [...this.#columns.keys()].flatMap(numbers));
    this.#parsers.set(currency, parser);
    return column.amount(figure, parser, layout.location(row, role));
  }

  /** What a price is for becomes the product's pricing unit. */
  #applyMeasure(row: Row, { measure, measureText, exponent }: Figure, { cells }: InputRow): void {
    const { kind, layout, mapping } = this.#context;
    const { text } = layout.cell(row, "unit");
    if (!columnNamed(kind, "unit") || !(parseUnit(text) ?? parseUnit(`/${text}`))) return;
    const { unit: given = "" } = mapping.defaults;
    if (!measure || measure === "item") {
      if (text && exponent !== 0) Object.assign(cells, { unit: given });
      return;
    }
    const chosen = parseUnit(given);
    if (!text && given && chosen?.per !== measure && chosen?.counted !== measure)
      throw new Refusal("unit_conflict", {}, excerpt(measureText), excerpt(given));
    Object.assign(cells, { unit: pricingUnits.includes(measure) ? measure : measureText });
  }

  /**
   * A price that fails gets a second reading: without the residue of a program's arithmetic, as in 7543.0000000000001,
   * or for a unit in the seller's words, as in 100元/500次.
   */
  #readPrice(row: Row, input: InputRow): Transfer {
    const { sheet, layout, mapping } = this.#context;
    const again: InputRow = { ...input, cells: { ...input.cells }, problems: [] };
    const [problems, notes] = [input.problems.length, sheet.reading.notes.length];
    const transfer = this.#readRow(row, input);
    const column = layout.columns.get(this.#name);
    if (input.problems.length === problems || !column) return transfer;
    const text = normalized(cellAt(row, column.index).text);
    const [[residue, rest], [amount = "", unit]] = [captures("residue", text), captures("own_unit", text)];
    const { unit: given } = mapping.defaults;
    if (!residue && (!unit || layout.cell(row, "unit").text || given)) return transfer;
    const cell = { text: residue ? numberCell(Number(residue)).text + rest : amount };
    sheet.reading.notes.splice(notes);
    this.#readRow({ ...row, cells: row.cells.with(column.index, cell) }, again);
    const { unit: stated } = again.cells;
    if (again.problems.length > 0 || (!residue && typeof stated === "string")) return transfer;
    if (residue) sheet.reading.add("residue", excerpt(residue), column.heading);
    Object.assign(input.cells, again.cells, residue ? {} : { unit });
    input.problems.splice(problems);
    return transfer;
  }

  #readRow(row: Row, input: InputRow): Transfer {
    const { sheet, layout, mapping, options } = this.#context;
    const name = this.#name;
    const transfer = { row, amount: 0n, debit: 0n, currency: this.#currencyOf(row) };
    const { text } = cellAt(row, layout.columns.get(name)?.index ?? -1);
    const written = text || (mapping.defaults[name] ?? "");
    const notes = sheet.reading.notes.length;
    const refusal = orRefusal(() => {
      if (layout.cell(row, "debit").text) transfer.debit = this.#minorUnits(row, "debit");
      const figure = this.#columns.get(name)?.read(row);
      const stated = this.#statedCurrency(row, figure);
      transfer.currency = this.#currencyOf(row, figure);
      if (stated) Object.assign(input.cells, { currency: stated });
      if (stated && !this.#givenCurrency(row)) sheet.reading.add("currency", stated);
      if (figure) this.#applyMeasure(row, figure, input);
      if (!written) return;
      if (this.#context.kind !== "deposits" && matches("on_request", normalized(written))) {
        input.cells[name] = onRequest;
        return;
      }
      // The sheet's unit does not apply to a default value.
      const fallback = () =>
        new AmountParser(transfer.currency, options.decimal_mark, [{ text: written }]).parse(
          { text: written },
          {},
        );
      if (!matches("free", normalized(written)))
        transfer.amount = text ? this.#minorUnits(row, name) : fallback();
      input.cells[name] = plainAmount(transfer.amount, transfer.currency);
    });
    if (!refusal) return transfer;
    // Nothing says which of the rows the amount belongs to.
    if (refusal.problem === "merged_amount") throw refusal;
    const isUnit = refusal.problem.startsWith("unit");
    if (isUnit) sheet.reading.notes.splice(notes);
    input.problems.push(
      refusal.problem === "amount"
        ? rowProblem(name, "amount", written, transfer.currency)
        : tableProblem(name, isUnit ? "unit" : "amount", written, refusal),
    );
    return transfer;
  }
}
