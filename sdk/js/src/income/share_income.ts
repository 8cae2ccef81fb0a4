// Shares the income of one product by the steps of its agreement (docs/reference/income.md, "Agreements").
import { LedgerError } from "../values/problem.ts";
import type {
  PercentStep,
  RevenueAgreement,
  RevenueStep,
  RoyaltyStep,
  SplitPayee,
  SplitStep,
  TieredStep,
} from "./agreement.ts";
import { periodKey } from "./calendar.ts";
import { type Counters, carryKey, tierKey, usedKey } from "./counters.ts";
import { max, min, near, partOf, share, shareWithCarry, sumOf, wholePpm } from "./rounding.ts";

export type LineKind = Exclude<RevenueStep["kind"], "split"> | "overflow" | "advance" | "withhold" | "share";

/** Who gets what. */
export interface IncomeLine {
  /** In the list of steps that was used. */
  step: number;
  kind: LineKind;
  /** A product when the kind is "royalty". */
  payee: string;
  /** Whose part of the split this is; empty outside of a split. */
  for: string;
  /** 1 or more. */
  amount: bigint;
  /** What has not been refunded of it. */
  left: bigint;
  /** The counters that it raised, and that a refund lowers. */
  raised: readonly string[];
}

export interface Income {
  /** Of its node: "0" for a sale, "0.1" for its second royalty. */
  path: string;
  gross: bigint;
  /** That of the sale. */
  time: bigint;
}

const counterMax = 2n ** 63n - 1n;

/** Income while steps take their parts of it; `rem` is what is left. */
interface Pot {
  readonly agreement: RevenueAgreement;
  readonly list: "steps" | "royalty_steps";
  readonly income: Income;
  readonly counters: Counters;
  readonly base: { gross: bigint; net: bigint; rem: bigint };
  readonly lines: IncomeLine[];
  step: number;
}

/** The lines sum to the gross. E_AMOUNT when the counter of a tier would leave 64 bits. */
export function shareIncome(agreement: RevenueAgreement, income: Income, counters: Counters): IncomeLine[] {
  const { path, gross } = income;
  const list = path !== "0" && agreement.royalty_steps?.length ? "royalty_steps" : "steps";
  const base = { gross, net: gross, rem: gross };
  const pot: Pot = { agreement, list, income, counters, base, lines: [], step: 0 };
  for (const step of agreement[list] ?? []) {
    takeStep(pot, step);
    ++pot.step;
  }
  return pot.lines;
}

function takeStep(pot: Pot, step: RevenueStep): void {
  const { base } = pot;
  switch (step.kind) {
    case "tax":
      take(pot, "tax", step.payee, near(base.rem * step.rate_ppm, wholePpm + step.rate_ppm));
      base.net = base.rem;
      return;
    case "fixed":
      take(pot, "fixed", step.payee, min(step.amount, base.rem));
      return;
    case "percent":
      takePercent(pot, step);
      return;
    case "tiered":
      takeTiered(pot, step);
      return;
    case "royalty":
      takeRoyalties(pot, step);
      return;
    case "recoup": {
      const amount = min(partOf(base.rem, step.rate_ppm), room(pot, step));
      take(pot, "recoup", step.payee, amount, [raise(pot, step.id, amount)]);
      return;
    }
    case "split":
      takeAll(pot, step);
      return;
  }
}

function take(
  pot: Pot,
  kind: LineKind,
  payee: string,
  amount: bigint,
  raised: string[] = [],
  party = "",
): void {
  if (amount === 0n) return;
  pot.base.rem -= amount;
  pot.lines.push({ step: pot.step, kind, payee, for: party, amount, left: amount, raised });
}

/** What the counter leaves of a total. */
function room(pot: Pot, { id, total }: { id: string; total: bigint }): bigint {
  return max(0n, total - (pot.counters.used.get(usedKey(pot.agreement.agreement, id)) ?? 0n));
}

function raise(pot: Pot, id: string, amount: bigint): string {
  const key = usedKey(pot.agreement.agreement, id);
  pot.counters.used.set(key, (pot.counters.used.get(key) ?? 0n) + amount);
  return key;
}

function takePercent(pot: Pot, step: PercentStep): void {
  const { base } = pot;
  let amount = max(partOf(base[step.base], step.rate_ppm), step.min ?? 0n);
  if (step.max !== undefined) amount = min(amount, step.max);
  if (step.cap) amount = min(amount, room(pot, step.cap));
  amount = min(amount, base.rem);
  take(pot, "percent", step.payee, amount, step.cap && [raise(pot, step.cap.id, amount)]);
}

function takeTiered(pot: Pot, step: TieredStep): void {
  const key = tierKey(pot.agreement.agreement, step.id, periodKey(step.period, pot.income.time));
  const before = pot.counters.tiers.get(key) ?? 0n;
  const after = before + pot.base[step.base];
  if (after > counterMax)
    throw new LedgerError("E_AMOUNT", `tier counter ${step.id} would overflow`, pot.income.path);
  pot.counters.tiers.set(key, after);
  take(pot, "tiered", step.payee, min(price(after, step) - price(before, step), pot.base.rem));
}

/** What a volume costs from 0 on, rounded once for all tiers. */
function price(volume: bigint, { tiers }: TieredStep): bigint {
  let from = 0n;
  let sum = 0n;
  for (const { upto, rate_ppm } of tiers) {
    const end = upto === undefined ? volume : min(volume, upto);
    if (end > from) sum += (end - from) * rate_ppm;
    from = upto ?? volume;
  }
  return near(sum, wholePpm);
}

function takeRoyalties(pot: Pot, { base, items }: RoyaltyStep): void {
  const rates = items.map((item) => item.rate_ppm);
  const parts = share(pot.base[base], [...rates, wholePpm - sumOf(rates)]);
  items.forEach(({ product }, i) => {
    take(pot, "royalty", product, min(parts[i] ?? 0n, pot.base.rem));
  });
}

function takeAll(pot: Pot, { payees }: SplitStep): void {
  const parts = splitParts(
    pot,
    payees.map((payee) => payee.ppm),
  );
  payees.forEach((payee, i) => {
    takePart(pot, payee, parts[i] ?? 0n);
  });
}

function splitParts(pot: Pot, ppm: readonly bigint[]): bigint[] {
  const { agreement, counters, base, list } = pot;
  if (agreement.rounding === "lrm") return share(base.rem, ppm);
  const key = carryKey(agreement.agreement, agreement.version, list);
  const { parts, carry } = shareWithCarry(base.rem, ppm, counters.carry.get(key) ?? []);
  counters.carry.set(key, carry);
  return parts;
}

/** A payee's part of the split, which others may have a claim to. */
function takePart(pot: Pot, payee: SplitPayee, whole: bigint): void {
  const { party, cap, advance, withhold } = payee;
  let part = whole;
  const capped: string[] = [];
  if (cap) {
    part = min(whole, room(pot, cap));
    capped.push(raise(pot, cap.id, part));
    take(pot, "overflow", cap.overflow, whole - part, [], party);
  }
  if (advance) {
    const repaid = min(partOf(part, advance.rate_ppm), room(pot, advance));
    take(pot, "advance", advance.to, repaid, [...capped, raise(pot, advance.id, repaid)], party);
    part -= repaid;
  }
  if (withhold) {
    const withheld = partOf(part, withhold.rate_ppm);
    take(pot, "withhold", withhold.payee, withheld, capped, party);
    part -= withheld;
  }
  take(pot, "share", party, part, capped, party);
}
