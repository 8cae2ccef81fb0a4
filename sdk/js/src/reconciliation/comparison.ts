// Compares a statement with the ledger's postings over one period. docs/guides/reconciliation.md specifies the matching.
import { toHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { contains, type Day, type DayRange, wholeMonths } from "../tables/days.ts";
import { limits, normalized } from "../tables/vocabulary.ts";
import { LedgerError } from "../values/problem.ts";
import { referenceDigest } from "../values/reference.ts";
import { type Balances, type Line, type Statement, sumOf } from "./statement.ts";

/** Follows the bank reference of a payout's return, if the bank has repeated that of the debit. */
export const returnSuffix = "/RETURN";

export interface Posting {
  /** Of the deposit, payout or record; corrections have the id of their deposit. */
  readonly id: string;
  readonly posted: Day;
  /** The value date of a deposit and its corrections; otherwise `posted`. */
  readonly day: Day;
  readonly amountMinor: bigint;
  /** Digest of the bank's reference, in hex. */
  readonly reference: string;
  readonly isCorrection: boolean;
}

/** The balance at the start of `firstPostingDay`, and all postings since then. */
export interface LedgerAccount {
  readonly openingMinor: bigint;
  readonly postings: readonly Posting[];
}

export const firstPostingDay = (period: DayRange): Day =>
  Math.max(wholeMonths(period).first - limits.booking_days, 1);

export interface Difference {
  readonly kind: "missing_in_ledger" | "missing_at_bank" | "other_amount" | "other_reference";
  readonly line?: Line;
  /** Including its corrections. */
  readonly movement?: Posting;
}

export const dayOfDifference = ({ line, movement }: Difference): Day => line?.day ?? movement?.day ?? 0;

interface Movement extends Posting {
  amountMinor: bigint;
  readonly namedBy: Line[];
  isMatched: boolean;
}

export class Comparison {
  readonly period: DayRange;
  /** Number of lines. */
  agree = 0;
  readonly linesOutside: number;
  /** By date. */
  readonly differences: Difference[] = [];
  /** Movements that the bank booked on the other side of a period boundary. */
  readonly timing: Posting[] = [];
  readonly bank: Balances | undefined;
  readonly ledger: Balances;

  readonly #movements: Movement[] = [];
  /** By id and by reference digest. */
  readonly #byKey = new Map<string, Movement>();
  readonly #unmatched: Line[] = [];

  constructor({ lines, balances, isLedgerExport }: Statement, account: LedgerAccount, period: DayRange) {
    this.period = period;
    const inside = lines.filter(({ day }) => contains(period, day));
    this.linesOutside = lines.length - inside.length;
    this.ledger = { openingMinor: account.openingMinor, closingMinor: account.openingMinor };
    this.bank = balances && {
      openingMinor: balances.openingMinor + sumOf(lines.filter(({ day }) => day < period.first)),
      closingMinor: balances.closingMinor - sumOf(lines.filter(({ day }) => day > period.last)),
    };
    for (const posting of account.postings) this.#add(posting, isLedgerExport);
    for (const line of isLedgerExport ? inside : lines) this.#assignByReference(line);
    for (const movement of this.#movements) this.#matchNamedLines(movement);

    const rest = this.#movements.filter(({ isMatched, amountMinor }) => !isMatched && amountMinor !== 0n);
    for (const { day, amountMinor } of rest) this.#book(day, amountMinor);
    const open = rest.filter(({ day }) => contains(period, day)).sort((a, b) => a.day - b.day);
    this.#matchByAmount(open);
    const missing = open.filter(({ isMatched }) => !isMatched);
    const carried = isLedgerExport ? 0 : this.#carryIntoOpening(missing);
    for (const [at, movement] of missing.entries()) {
      if (at < carried) this.timing.push(movement);
      else this.differences.push({ kind: "missing_at_bank", movement });
    }
    this.differences.sort(
      (a, b) => dayOfDifference(a) - dayOfDifference(b) || (a.line?.row ?? 0) - (b.line?.row ?? 0),
    );
  }

  get openingDiffers(): boolean {
    return this.bank !== undefined && this.bank.openingMinor !== this.ledger.openingMinor;
  }

  #book(day: Day, amountMinor: bigint): void {
    if (day < this.period.first) this.ledger.openingMinor += amountMinor;
    if (day <= this.period.last) this.ledger.closingMinor += amountMinor;
  }

  #add(posting: Posting, isLedgerExport: boolean): void {
    const day = isLedgerExport ? posting.posted : posting.day;
    const known = this.#byKey.get(normalized(posting.id));
    // A correction without its deposit: that deposit is part of the opening balance.
    if (isLedgerExport ? !contains(this.period, day) : posting.isCorrection && !known) {
      this.#book(day, posting.amountMinor);
    } else if (known && (isLedgerExport || posting.isCorrection || posting.reference === known.reference)) {
      known.amountMinor += posting.amountMinor;
    } else {
      // A payout and its return share an id, but are separate transfers with their own references.
      const movement = { ...posting, day, namedBy: [], isMatched: false };
      this.#movements.push(movement);
      this.#byKey.set(normalized(posting.id), known ?? movement).set(posting.reference, movement);
    }
  }

  #agree({ day, amountMinor }: Line): void {
    this.#book(day, amountMinor);
    if (contains(this.period, day)) this.agree += 1;
  }

  #setMatched(movement: Movement, line: Line): void {
    movement.isMatched = true;
    if (contains(this.period, movement.day) !== contains(this.period, line.day)) this.timing.push(movement);
  }

  #assignByReference(line: Line): void {
    const found = line.references.flatMap(
      (text) =>
        (line.amountMinor > 0n ? this.#byKey.get(digestOf(text + returnSuffix)) : undefined) ??
        this.#byKey.get(digestOf(text)) ??
        this.#byKey.get(normalized(text)) ??
        [],
    );
    const named = [...new Set(found)].filter(({ isMatched }) => !isMatched);
    if (named.length > 1 && sumOf(named) === line.amountMinor) {
      // A batch without individual amounts.
      for (const movement of named) this.#setMatched(movement, line);
      this.#agree(line);
    } else {
      const movement = named.find(({ amountMinor }) => amountMinor === line.amountMinor) ?? named[0];
      (movement?.namedBy ?? this.#unmatched).push(line);
    }
  }

  /** Several lines can share a reference: a reversal and its rebooking, or a payment and its fee. */
  #matchNamedLines(movement: Movement): void {
    const { namedBy } = movement;
    const first = movement.isMatched ? undefined : namedBy[0];
    if (first && sumOf(namedBy) === movement.amountMinor) {
      for (const line of namedBy) this.#agree(line);
      this.#setMatched(movement, first);
      return;
    }
    const chosen =
      first && (namedBy.find(({ amountMinor }) => amountMinor === movement.amountMinor) ?? first);
    for (const line of namedBy) {
      if (line !== chosen) this.#unmatched.push(line);
    }
    if (!chosen) return;
    this.#setMatched(movement, chosen);
    if (chosen.amountMinor === movement.amountMinor) {
      this.#agree(chosen);
      return;
    }
    this.#book(chosen.day, movement.amountMinor);
    if (contains(this.period, chosen.day) || contains(this.period, movement.day))
      this.differences.push({ kind: "other_amount", line: chosen, movement });
  }

  /** Only within the period: an equal amount outside it belongs to another statement. */
  #matchByAmount(open: readonly Movement[]): void {
    const stacks = new Map(open.map(({ amountMinor }): [bigint, Movement[]] => [amountMinor, []]));
    for (const movement of open.toReversed()) stacks.get(movement.amountMinor)?.push(movement);
    for (const line of this.#unmatched.sort((a, b) => a.day - b.day)) {
      if (!contains(this.period, line.day)) continue;
      const stack = stacks.get(line.amountMinor) ?? [];
      const earliest = (): Day => stack.at(-1)?.day ?? Number.POSITIVE_INFINITY;
      while (earliest() < line.day - limits.booking_days) stack.pop();
      const movement = earliest() <= line.day + limits.booking_days && stack.pop();
      if (movement) movement.isMatched = true;
      this.differences.push(
        movement ? { kind: "other_reference", line, movement } : { kind: "missing_in_ledger", line },
      );
    }
  }

  /**
   * A payout is often recorded some days after the bank has paid it. If the first unmatched movements add up to the
   * difference between the opening balances, the bank booked them before the period. Returns their number.
   */
  #carryIntoOpening(missing: readonly Movement[]): number {
    if (!this.openingDiffers) return 0;
    let opening = this.ledger.openingMinor;
    for (const [at, { day, amountMinor }] of missing.entries()) {
      if (day >= this.period.first + limits.booking_days) break;
      opening += amountMinor;
      if (opening !== this.bank?.openingMinor) continue;
      this.ledger.openingMinor = opening;
      return at + 1;
    }
    return 0;
  }
}

/** Empty for a text that cannot be a reference on the ledger. */
function digestOf(text: string): string {
  return orUndefined(() => toHex(referenceDigest(text).digest), LedgerError) ?? "";
}
