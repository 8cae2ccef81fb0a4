// Compares deposits with what their sheet also states about them: balances, amounts in words, counts and totals
// (docs/reference/tables.md#deposits).
import {
  AmountParser,
  allMatches,
  captures,
  cellAt,
  DateParser,
  excerpt,
  FigureColumn,
  headingAt,
  headingRole,
  ignores,
  type Layout,
  matches,
  normalized,
  orRefusal,
  ownTexts,
  type Problem,
  plainAmount,
  type Row,
  rowList,
  type Sheet,
  sheetUnits,
  shiftedDecimal,
  simplified,
  withoutUnit,
  wrongTotals,
} from "circula/internal";
import { type Cell, Refusal, type TableOptions } from "circula/tables";
import type { Transfer } from "./deposit_selection.ts";

type Doubt = [row: number, Refusal];

/** "10500.3" for 壹万零伍佰元叁角; empty for any other text. */
function capitalAmount(text: string): string {
  const [words] = captures("capital_amount", simplified(normalized(text)));
  if (!words) return "";
  // In fen.
  let [hundredMillions, rest, digit] = [0n, 0n, 0n];
  for (const sign of words) {
    const value = "零壹贰叁肆伍陆柒捌玖".indexOf(sign);
    if (value >= 0) {
      digit = BigInt(value);
      continue;
    }
    const place = "分角元拾佰仟".indexOf(sign);
    rest += (sign === "拾" ? digit || 1n : digit) * (place < 0 ? 100n : 10n ** BigInt(place));
    digit = 0n;
    if (sign === "万") rest *= 10_000n;
    if (sign === "亿") [hundredMillions, rest] = [hundredMillions + rest * 100_000_000n, 0n];
  }
  return shiftedDecimal(String(hundredMillions + rest), -2);
}

const isDeposit = (sheet: Sheet, { row, amount }: Transfer): boolean =>
  amount > 0n && !sheet.reading.reasons.has(row.number);

const doubt = (problem: Problem, sheet: Sheet, row: Row, column: number): Doubt => [
  row.number,
  new Refusal(
    problem,
    { row: row.number },
    excerpt(headingAt(sheet.headings, column)),
    excerpt(cellAt(row, column).text),
  ),
];

function readBalances(
  sheet: Sheet,
  at: number,
  transfers: readonly Transfer[],
  options: TableOptions,
): (bigint | undefined)[] {
  const [first] = transfers;
  if (!first) return [];
  // Balances are not imported, so their units must not be reported as applied.
  const notes = sheet.reading.notes.length;
  const column = new FigureColumn(sheet, at, "amount", sheetUnits(sheet, options), options, false);
  const parser = new AmountParser(
    first.currency,
    options.decimal_mark,
    transfers.map(({ row }) => withoutUnit(cellAt(row, at))),
  );
  const balances = transfers.map(({ row, currency }) => {
    const balance = orRefusal(() =>
      column.amount(column.read(row), parser, { column: headingAt(sheet.headings, at) }),
    );
    // Many banks state only each day's last balance.
    return balance instanceof Refusal || currency !== first.currency ? undefined : balance;
  });
  sheet.reading.notes.splice(notes);
  return balances;
}

function hasDescendingDates(layout: Layout, transfers: readonly Transfer[], options: TableOptions): boolean {
  const dates = transfers.map(({ row }) => layout.cell(row, "value_date"));
  const parser = new DateParser(options.date_order, dates);
  const [first, last] = [dates[0], dates.at(-1)];
  return orRefusal(() => first && last && parser.parse(first, {}) > parser.parse(last, {})) === true;
}

/** Only adjacent rows are compared, so the effect of a skipped row on the balance need not be known. */
function balanceDoubts(
  sheet: Sheet,
  layout: Layout,
  column: number,
  transfers: readonly Transfer[],
  options: TableOptions,
): Doubt[] {
  const balances = readBalances(sheet, column, transfers, options);
  const hasDebits = [...sheet.reading.reasons.values()].includes("debit");
  // Such a column may have each member's own balance.
  const mayBeOwn = matches("own_balance_heading", simplified(headingAt(sheet.headings, column)));
  const memberOf = ({ row }: Transfer) => layout.cell(row, "member").text;
  const inOrder = (step: 1 | -1) => {
    const order = { agreeing: 0, doubts: [] as Doubt[], afterOmittedDebits: [] as number[] };
    for (const [at, one] of transfers.entries()) {
      const [before, after, other] = [balances[at - step], balances[at], transfers[at - step]];
      if (before === undefined || after === undefined || other?.row.number !== one.row.number - step)
        continue;
      const change = after - before;
      if (mayBeOwn && memberOf(one) !== memberOf(other) && ![0n, one.amount, -other.amount].includes(change))
        continue;
      if (!isDeposit(sheet, one)) {
        if (change !== 0n && [change, -change].includes(one.amount + one.debit)) order.agreeing++;
      } else if (change === one.amount) order.agreeing++;
      else if (!hasDebits && change < one.amount && change !== 0n && change !== -one.amount) {
        // The two exceptions show that the row itself is unbooked or a debit.
        order.afterOmittedDebits.push(one.row.number);
      } else order.doubts.push(doubt("wrong_balance", sheet, one.row, column));
    }
    return order;
  };
  const [oldestFirst, newestFirst] = [inOrder(1), inOrder(-1)];
  const isNewestFirst =
    newestFirst.agreeing === oldestFirst.agreeing
      ? hasDescendingDates(layout, transfers, options)
      : newestFirst.agreeing > oldestFirst.agreeing;
  const { doubts, afterOmittedDebits } = isNewestFirst ? newestFirst : oldestFirst;
  if (afterOmittedDebits.length > 0)
    sheet.reading.add("omitted_debits", rowList(afterOmittedDebits), headingAt(sheet.headings, column));
  return doubts;
}

/** The normalised titles, footnotes and totals, with their row numbers. */
const descriptions = (sheet: Sheet): [number, string][] =>
  [
    ...sheet.titles,
    ...sheet.rows.filter(({ number }) => ["note", "total"].includes(sheet.reading.reasons.get(number) ?? "")),
  ].map((row) => [row.number, ownTexts(sheet, row).join(" ")]);

/**
 * The deposits that contradict a running balance or an amount in Chinese capitals, by row number. The other transfers must
 * be in `sheet.reading`.
 */
export function contradictedDeposits(
  sheet: Sheet,
  layout: Layout,
  transfers: readonly Transfer[],
  options: TableOptions,
): Map<number, Refusal> {
  const doubts = sheet.headings.cells.flatMap((_, at) => {
    const heading = headingAt(sheet.headings, at);
    if (ignores(options, heading)) return [];
    const differing = transfers.filter((one) => {
      const words = isDeposit(sheet, one) && capitalAmount(cellAt(one.row, at).text);
      return words && words !== shiftedDecimal(plainAmount(one.amount, one.currency), 0);
    });
    return [
      ...(headingRole(heading) === "balance" ? balanceDoubts(sheet, layout, at, transfers, options) : []),
      ...differing.map(({ row }) => doubt("wrong_capitals", sheet, row, at)),
    ];
  });
  // A row keeps its first doubt.
  return new Map(doubts.reverse());
}

/** Throws a `Refusal` if a title, footnote or total contradicts the number of rows, or says that they are not deposits. */
export function checkDescriptions(sheet: Sheet): void {
  if (matches("not_deposits", normalized(sheet.sheet)))
    throw new Refusal("not_deposits", {}, excerpt(sheet.sheet));
  const counts = new Map<number, bigint[]>();
  for (const [row, text] of descriptions(sheet)) {
    if (row < sheet.headings.number && matches("not_deposits", text))
      throw new Refusal("not_deposits", { row }, excerpt(text));
    counts.set(
      row,
      allMatches("stated_count", text).map((phrase) => BigInt(phrase.replaceAll(/\D/g, ""))),
    );
  }
  const oneRow = ({ number }: Row) =>
    sheet.reading.reasons.get(number) === "total" ? undefined : { amount: 1n, isDebit: false };
  const [row] = wrongTotals(sheet, oneRow, counts);
  if (row) throw new Refusal("wrong_count", { row });
}

/** The totals that titles and footnotes state in running text, as cells with their row number. */
export const statedTotals = (sheet: Sheet): [number, Cell[]][] =>
  descriptions(sheet).map(([row, text]) => {
    const words = allMatches("capital_total", text).map(capitalAmount).filter(Boolean);
    const figures = [...allMatches("stated_total", text), ...words.map((amount) => `${amount}元`)];
    return [row, figures.map((figure) => ({ text: figure }))];
  });
