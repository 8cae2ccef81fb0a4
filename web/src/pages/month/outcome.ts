// The verdict of a reconciliation, and its explanation for the page and the downloaded report.

import { type Comparison, contains, dayOf, sumOf, wholeMonths, widened } from "circula/internal";
import type { Statement } from "circula/reconciliation";
import { count, money } from "../../amount.ts";
import { language } from "../../language.ts";
import { words } from "../../month_end/bank_words.ts";
import { dayMs, month, shortDay } from "../../time.ts";
import type { Books } from "./load.ts";
import type { Unmatched } from "./unmatched.ts";

export interface Outcome {
  readonly books: Books;
  readonly fileName: string;
  readonly statement: Statement;
  readonly comparison: Comparison;
  readonly unmatched: Unmatched;
  /** The bank's closing balance, from the file or the user. */
  readonly closingMinor: bigint | undefined;
}

const examplesMax = 10;

export const daysOf = (period: string) => wholeMonths(widened(undefined, dayOf(`${period}-01`)));

function coversMonth({ books, comparison: { period } }: Outcome): boolean {
  const { first, last } = daysOf(books.month);
  return contains(period, first) && contains(period, last);
}

/** A line without a reference has none that could differ, so its amount and date suffice for a match. */
export function matchesOf({ agree, differences: all }: Comparison) {
  const differences = all.filter(({ kind, line }) => kind !== "other_reference" || line?.references.length);
  // Differences that fail the reconciliation come first.
  differences.sort((a, b) => Number(a.kind === "other_reference") - Number(b.kind === "other_reference"));
  const byAmount = all.length - differences.length;
  return { matched: agree + byAmount, byAmount, differences };
}

function linesText(comparison: Comparison): string {
  const { matched, differences } = matchesOf(comparison);
  const missing = differences.filter(({ line, movement }) => !line || !movement).length;
  const references = differences.filter(({ kind }) => kind === "other_reference").length;
  const differing = differences.length - missing - references;
  const say = words();
  const lines = say.lines(
    count(matched + references),
    missing ? count(missing) : "",
    differing ? count(differing) : "",
  );
  return references > 0 ? lines + say.otherReferences(count(references)) : lines;
}

/** As in `circula reconcile`, a different reference alone is not a failure. */
export function verdictOf(outcome: Outcome) {
  const { books, statement, comparison, closingMinor } = outcome;
  const linesDiffer = comparison.differences.some(({ kind }) => kind !== "other_reference");
  if (linesDiffer || comparison.openingDiffers || statement.gaps.length > 0) return "differs";
  if (closingMinor === undefined) return "needsBalance";
  if (closingMinor !== comparison.ledger.closingMinor) return "differs";
  return books.isOver && coversMonth(outcome) ? "reconciled" : "partial";
}

export function balanceText(differenceMinor: bigint, currency: string): string {
  const say = words();
  if (differenceMinor === 0n) return say.balanceMatches;
  return differenceMinor > 0n
    ? say.bankHigher(money(differenceMinor, currency))
    : say.bankLower(money(-differenceMinor, currency));
}

export function summaryOf(outcome: Outcome): string[] {
  const say = words();
  const { books, statement, comparison, closingMinor } = outcome;
  const { period, ledger } = comparison;
  const unmatchedText = (status: "open" | "returned") => {
    const lines = [...outcome.unmatched].flatMap(([line, its]) => (its === status ? line : []));
    return (
      lines.length > 0 && say.unmatched[status](count(lines.length), money(sumOf(lines), books.currency))
    );
  };
  return [
    say.period(shortDay(period.first * dayMs), shortDay(period.last * dayMs)) + linesText(comparison),
    closingMinor === undefined
      ? say.noBalance
      : balanceText(closingMinor - ledger.closingMinor, books.currency),
    unmatchedText("open"),
    unmatchedText("returned"),
    comparison.openingDiffers && say.openingDiffers,
    statement.gaps.length > 0 && say.inconsistent(String(statement.gaps[0]?.row)),
    !coversMonth(outcome) && say.notCovered(month(books.month)),
    !books.isOver && say.notOver,
  ].filter((text) => text !== false);
}

export function notesOf({ statement: { gaps, reading }, comparison, books }: Outcome): string[] {
  const say = words();
  const { timing, linesOutside } = comparison;
  const amount = (minor: bigint): string => money(minor, books.currency);
  const texts: string[] = [];
  for (const { row, statedMinor, computedMinor } of gaps.slice(0, examplesMax))
    texts.push(say.gap(String(row), amount(statedMinor), amount(computedMinor)));
  if (gaps.length > examplesMax) texts.push(say.moreGaps(count(gaps.length - examplesMax)));
  if (timing.length > 0) texts.push(say.timing(count(timing.length), amount(sumOf(timing))));
  if (linesOutside > 0) texts.push(say.linesOutside(count(linesOutside)));
  const { byAmount } = matchesOf(comparison);
  if (byAmount > 0) texts.push(say.noReferences(count(byAmount)));
  return [...texts, ...reading.lines(language())];
}
