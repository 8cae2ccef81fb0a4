// Scenarios that meet the rules of docs/reference/income.md in every combination, small faults included. One seed gives one
// scenario on any machine.
import type { Base, PercentStep, SplitPayee, TierPeriod } from "../../src/income/agreement.ts";
import type { IncomeEvent, RevenueAgreement, RevenueStep, Scenario } from "../../src/index.ts";

const parties = ["provider", "vendor", "fund", "exchange", "office", "union"];
const products = ["index", "feed", "weather", "maps", "trips"];
const day = 86_400n;
const firstDay = 1_700_000_000n;

export function randomScenario(seed: number): Scenario {
  const dice = diceOf(seed);
  const agreements = products.flatMap((product, i) => versionsOf(dice, product, products.slice(i + 1)));
  const events: IncomeEvent[] = [];
  const count = 1 + dice.below(24);
  for (let i = 0; i < count; ++i) events.push(eventOf(dice, i, events));
  return { agreements, events };
}

type Dice = ReturnType<typeof diceOf>;

export function diceOf(seed: number) {
  let state = seed;
  // Mulberry32.
  const next = () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return (mixed ^ (mixed >>> 14)) >>> 0;
  };
  const below = (count: number) => next() % count;
  const of = <T>(list: readonly T[]) => list[below(list.length)] as T;
  const chance = (percent: number) => below(100) < percent;
  /** 0 to `most`, of any size. */
  const upTo = (most: bigint) => ((BigInt(next()) << 32n) | BigInt(next())) % (most + 1n);
  const amount = () => upTo(of([3n, 100n, 20_000n, 20_000n, 1_000_000n, 1_000_000n, 9_000_000_000_000_000n]));
  const rate = () => upTo(of([10n, 100_000n, 100_000n, 1_000_000n]));
  /** Now and then a value that should not be there. */
  const slip = <T>(good: T, ...bad: T[]) => (below(300) === 0 ? of(bad) : good);
  return { below, of, chance, upTo, amount, rate, slip };
}

function versionsOf(dice: Dice, product: string, below: readonly string[]): RevenueAgreement[] {
  const versions: RevenueAgreement[] = [];
  const count = dice.slip(1 + dice.below(3), 0);
  for (let version = 1; version <= count; ++version) {
    const from = version === 1 ? dice.slip(0n, firstDay) : firstDay + dice.upTo(40n) * day;
    const ids = idsOf(dice);
    const terms: RevenueAgreement = {
      agreement: dice.slip(`${product}-income`, "index-income"),
      version: BigInt(dice.slip(version, 1, 9)),
      product: dice.slip(product, "", "index"),
      effective_from: from,
      rounding: dice.slip(dice.of(["lrm", "carry"]), "up" as never),
      steps: stepsOf(dice, below, ids),
    };
    if (dice.chance(5)) terms.effective_to = from + dice.upTo(90n) * day;
    if (dice.chance(30)) terms.royalty_steps = dice.slip(stepsOf(dice, below, ids), []);
    if (dice.chance(40)) terms.guarantees = [guaranteeOf(dice), guaranteeOf(dice)];
    versions.push(terms);
  }
  return versions;
}

/** Counters go on in the next version when their ids do. */
function idsOf(dice: Dice): () => string {
  let used = 0;
  return () => `counter-${dice.slip(used++, 0)}`;
}

function guaranteeOf(dice: Dice) {
  const party = dice.of(parties);
  const others = parties.filter((other) => other !== party);
  return { party, guarantor: dice.slip(dice.of(others), party), amount: dice.slip(dice.amount() + 1n, 0n) };
}

function stepsOf(dice: Dice, below: readonly string[], ids: () => string): RevenueStep[] {
  const steps: RevenueStep[] = [];
  for (let taxes = dice.below(3); taxes > 0; --taxes) {
    steps.push({
      kind: "tax",
      payee: dice.slip("office", ""),
      rate_ppm: dice.slip(dice.rate(), -1n, 1_000_001n),
    });
  }
  for (let others = dice.below(5); others > 0; --others) steps.push(stepOf(dice, below, ids));
  steps.push({ kind: "split", payees: payeesOf(dice, ids) });
  if (dice.slip(false, true)) steps.reverse();
  return steps;
}

function stepOf(dice: Dice, below: readonly string[], ids: () => string): RevenueStep {
  const payee = dice.of(parties);
  const base = dice.slip<Base>(dice.of(["gross", "net", "rem"]), "half" as never);
  const rate_ppm = dice.rate();
  switch (
    dice.of(
      below.length > 0 ? ["fixed", "percent", "tiered", "recoup", "royalty", "royalty"] : ["fixed", "tiered"],
    )
  ) {
    case "fixed":
      return { kind: "fixed", payee, amount: dice.slip(dice.amount(), -1n, 9_000_000_000_000_001n) };
    case "percent": {
      const step: PercentStep = { kind: "percent", payee, rate_ppm, base };
      if (dice.chance(30)) step.min = dice.amount();
      if (dice.chance(30)) step.max = dice.slip((step.min ?? 0n) + dice.upTo(100_000n), 0n);
      if (dice.chance(30)) step.cap = { id: ids(), total: dice.amount() };
      return step;
    }
    case "tiered": {
      const period = dice.slip<TierPeriod>(dice.of(["none", "month", "year"]), "day" as never);
      return { kind: "tiered", id: ids(), payee, base, period, tiers: tiersOf(dice) };
    }
    case "recoup":
      return { kind: "recoup", id: dice.slip(ids(), ""), payee, rate_ppm, total: dice.amount() };
    default: {
      const count = 1 + dice.below(3);
      const most = 1_000_000n / BigInt(dice.slip(count, 1));
      const item = () => ({
        product: dice.slip(dice.of(below), "index", "nothing"),
        rate_ppm: dice.upTo(most),
      });
      return { kind: "royalty", base, items: Array.from({ length: count }, item) };
    }
  }
}

function tiersOf(dice: Dice) {
  const tiers: { upto?: bigint; rate_ppm: bigint }[] = [];
  let upto = 0n;
  for (let bounded = dice.below(4); bounded > 0; --bounded) {
    upto += dice.slip(1n + dice.upTo(500_000n), 0n);
    tiers.push({ upto, rate_ppm: dice.rate() });
  }
  return [...tiers, dice.slip({ rate_ppm: dice.rate() }, { upto: upto + 1n, rate_ppm: 0n })];
}

function payeesOf(dice: Dice, ids: () => string): SplitPayee[] {
  const first = dice.below(parties.length);
  const count = 1 + dice.below(parties.length - 1);
  let left = 1_000_000n;
  return Array.from({ length: count }, (_, i) => {
    const others = BigInt(count - i - 1);
    const ppm =
      others === 0n ? left : 1n + dice.of([dice.upTo(left - others - 1n), (left - others) / (others + 1n)]);
    left -= dice.slip(ppm, ppm - 1n);
    const payee: SplitPayee = { party: parties[(first + i) % parties.length] ?? "", ppm };
    if (dice.chance(20)) payee.cap = { id: ids(), total: dice.amount(), overflow: dice.of(parties) };
    if (dice.chance(20))
      payee.advance = { id: ids(), to: dice.of(parties), total: dice.amount(), rate_ppm: dice.rate() };
    if (dice.chance(20)) payee.withhold = { payee: "office", rate_ppm: dice.rate() };
    return payee;
  });
}

function eventOf(dice: Dice, number: number, before: readonly IncomeEvent[]): IncomeEvent {
  const id = dice.slip(`event-${number}`, "event-0");
  const time = dice.slip(firstDay + dice.upTo(60n) * day, 1_704_038_399n, 1_704_038_400n, -62_135_625_601n);
  const sales = before.filter((event) => event.type === "revenue");
  if (dice.chance(10)) {
    const to = time + dice.slip(dice.upTo(60n) * day, -1n);
    return { type: "close", id, agreement: `${dice.of(products)}-income`, from: time, to };
  }
  if (sales.length > 0 && dice.chance(35)) {
    const { id: of, amount } = dice.of(sales);
    return {
      type: "refund",
      id,
      of: dice.slip(of, "nothing"),
      amount: dice.of([amount, 1n, dice.upTo(amount)]),
    };
  }
  const product = dice.chance(60) ? "index" : dice.of(products);
  return {
    type: "revenue",
    id,
    product,
    time,
    amount: dice.slip(1n + dice.amount(), 0n, 9_000_000_000_000_001n),
  };
}
