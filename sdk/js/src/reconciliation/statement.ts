// A bank statement for one account and currency, whatever file it came from.
import { type Day, type DayRange, widened } from "../tables/days.ts";
import type { Reading } from "../tables/reading.ts";
import { checkLimit, excerpt, excerpts, Refusal } from "../tables/refusal.ts";
import { wordKey } from "../tables/vocabulary.ts";

export interface Line {
  /** In camt, the number of the entry. */
  readonly row: number;
  readonly day: Day;
  /** Credits are positive. */
  readonly amountMinor: bigint;
  /** The ledger may have any of them. */
  readonly references: readonly string[];
}

/** A balance that does not follow from the previous balance and the lines between them. */
export interface BalanceGap {
  readonly row: number;
  readonly statedMinor: bigint;
  readonly computedMinor: bigint;
}

export interface Balances {
  openingMinor: bigint;
  closingMinor: bigint;
}

export interface StatementHeader {
  /** If the file states one. */
  readonly period: DayRange | undefined;
  readonly reading: Reading;
  /** Dated by posting date instead of value date. */
  readonly isLedgerExport: boolean;
}

export interface Statement extends StatementHeader {
  /** Booked, not zero, and within `period`. */
  readonly lines: readonly Line[];
  readonly balances: Readonly<Balances> | undefined;
  readonly gaps: readonly BalanceGap[];
}

/** A line, a balance (with the amount 0), or a line and the balance after it. */
export interface Item extends Line {
  readonly balanceMinor?: bigint | undefined;
}

export const balanceItem = (row: number, balanceMinor: bigint): Item => ({
  row,
  day: 0,
  amountMinor: 0n,
  references: [],
  balanceMinor,
});

export const sumOf = (lines: readonly { readonly amountMinor: bigint }[]): bigint =>
  lines.reduce((sum, { amountMinor }) => sum + amountMinor, 0n);

/** The items are in chronological order. */
export function statementOf(header: StatementHeader, items: readonly Item[]): Statement {
  const gaps: BalanceGap[] = [];
  let openingMinor: bigint | undefined;
  let running = 0n;
  let turnover = 0n;
  for (const { row, amountMinor, balanceMinor } of items) {
    turnover += amountMinor < 0n ? -amountMinor : amountMinor;
    running += amountMinor;
    if (balanceMinor === undefined) continue;
    if (openingMinor === undefined) openingMinor = balanceMinor - running;
    else if (balanceMinor !== running) gaps.push({ row, statedMinor: balanceMinor, computedMinor: running });
    running = balanceMinor;
  }
  checkLimit("amount_digits", String(turnover).length);
  const lines = items.filter(({ amountMinor }) => amountMinor !== 0n);
  return {
    ...header,
    period: header.period && lines.map(({ day }) => day).reduce(widened, header.period),
    lines,
    balances: openingMinor === undefined ? undefined : { openingMinor, closingMinor: running },
    gaps,
  };
}

/** Returns the `wordKey` of the account to read, out of those that the file names. */
export function chooseAccount(named: readonly string[], wanted = ""): string {
  const accounts = new Map(named.map((account) => [wordKey(account), account]));
  const [first = ""] = accounts.keys();
  if (accounts.size === 0 || (!wanted && accounts.size === 1)) return first;
  if (wanted && accounts.has(wordKey(wanted))) return wordKey(wanted);
  if (accounts.size === 1 && !first) throw new Refusal("no_accounts", {}, excerpt(wanted));
  throw new Refusal("accounts", {}, excerpts([...accounts.values()]));
}
