// Whether a version may be registered. The first error in the order of docs/reference/income.md, "Errors and limits", is thrown.
import { type Code, LedgerError } from "../values/problem.ts";
import {
  amountMax,
  type Guarantee,
  type RevenueAgreement,
  type RevenueStep,
  type SplitPayee,
} from "./agreement.ts";
import { sumOf, wholePpm } from "./rounding.ts";

const bases: readonly string[] = ["gross", "net", "rem"];
const periods: readonly string[] = ["none", "month", "year"];
const roundings: readonly string[] = ["lrm", "carry"];

function need(good: boolean, code: Code, detail: string, place: string): asserts good {
  if (!good) throw new LedgerError(code, detail, place);
}

/** `governing`: the agreement that has the product already. */
export function checkSuccession(
  next: RevenueAgreement,
  previous: RevenueAgreement | undefined,
  governing: string | undefined,
): void {
  const expected = previous ? previous.version + 1n : 1n;
  need(
    next.version === expected,
    "E_VERSION",
    `the next version must be ${expected}, not ${next.version}`,
    "version",
  );
  if (previous) {
    need(
      next.product === previous.product,
      "E_PRODUCT",
      `the agreement's product must remain ${previous.product}`,
      "product",
    );
  }
  const isFree = governing === undefined || governing === next.agreement;
  need(isFree, "E_PRODUCT", `agreement ${governing} already governs this product`, "product");
  if (previous) {
    const begins = next.effective_from > previous.effective_from;
    need(
      begins,
      "E_EFFECTIVE",
      `the version must start after the previous one, which starts at ${previous.effective_from}`,
      "effective_from",
    );
  }
}

export function checkTerms(agreement: RevenueAgreement): void {
  const { effective_from: from, effective_to: to } = agreement;
  need(agreement.product !== "", "E_PRODUCT", "a product is required", "product");
  need(
    to === undefined || to > from,
    "E_EFFECTIVE",
    "effective_to must be later than effective_from",
    "effective_to",
  );
  need(roundings.includes(agreement.rounding), "E_STEPS", "rounding must be lrm or carry", "rounding");
  const ids = new Set<string>(); // of both lists, since counters are the agreement's
  checkList(agreement.steps, "steps", ids);
  if (agreement.royalty_steps?.length) checkList(agreement.royalty_steps, "royalty_steps", ids);
  agreement.guarantees?.forEach((guarantee, i) => {
    checkGuarantee(guarantee, `guarantees[${i}]`);
  });
}

function checkList(steps: readonly RevenueStep[], name: string, ids: Set<string>): void {
  let taxesMayFollow = true;
  steps.forEach((step, i) => {
    const place = `${name}[${i}]`;
    need(
      step.kind !== "tax" || taxesMayFollow,
      "E_STEPS",
      "tax steps must come before all other steps",
      place,
    );
    taxesMayFollow = step.kind === "tax";
    const isLast = i + 1 === steps.length;
    need(
      (step.kind === "split") === isLast,
      "E_STEPS",
      "there must be exactly one split, as the last step",
      place,
    );
    checkStep(step, `${place}.`, ids);
  });
  need(steps.length > 0, "E_STEPS", "a split step is required", name);
}

function checkStep(step: RevenueStep, at: string, ids: Set<string>): void {
  switch (step.kind) {
    case "tax":
      checkParty(step.payee, `${at}payee`);
      checkRate(step.rate_ppm, `${at}rate_ppm`);
      return;
    case "fixed":
      checkParty(step.payee, `${at}payee`);
      checkAmount(step.amount, `${at}amount`);
      return;
    case "percent":
      checkParty(step.payee, `${at}payee`);
      checkRate(step.rate_ppm, `${at}rate_ppm`);
      checkWord(step.base, bases, `${at}base`);
      checkAmount(step.min ?? 0n, `${at}min`);
      checkAmount(step.max ?? 0n, `${at}max`);
      need(
        (step.max ?? amountMax) >= (step.min ?? 0n),
        "E_AMOUNT",
        "max must not be less than min",
        `${at}max`,
      );
      if (step.cap) checkTotal(step.cap, `${at}cap.`, ids);
      return;
    case "tiered":
      checkId(step.id, `${at}id`, ids);
      checkParty(step.payee, `${at}payee`);
      checkWord(step.base, bases, `${at}base`);
      checkWord(step.period, periods, `${at}period`);
      checkTiers(step.tiers, `${at}tiers`);
      return;
    case "royalty":
      checkWord(step.base, bases, `${at}base`);
      need(step.items.length > 0, "E_SHARE_SUM", "at least one royalty item is required", `${at}items`);
      step.items.forEach((item, i) => {
        need(item.product !== "", "E_PRODUCT", "a product is required", `${at}items[${i}].product`);
        checkRate(item.rate_ppm, `${at}items[${i}].rate_ppm`);
      });
      need(
        sumOf(step.items.map((item) => item.rate_ppm)) <= wholePpm,
        "E_SHARE_SUM",
        "the royalty rates must total at most 1,000,000 ppm",
        `${at}items`,
      );
      return;
    case "recoup":
      checkId(step.id, `${at}id`, ids);
      checkParty(step.payee, `${at}payee`);
      checkRate(step.rate_ppm, `${at}rate_ppm`);
      checkAmount(step.total, `${at}total`);
      return;
    case "split":
      checkSplit(step.payees, `${at}payees`, ids);
      return;
    default:
      throw new LedgerError("E_STEPS", "unknown kind of step", `${at}kind`);
  }
}

function checkTiers(tiers: readonly { upto?: bigint; rate_ppm: bigint }[], at: string): void {
  need(tiers.length > 0, "E_TIERS", "at least one tier is required", at);
  let below = 0n;
  tiers.forEach(({ upto, rate_ppm }, i) => {
    checkRate(rate_ppm, `${at}[${i}].rate_ppm`);
    const isOpen = upto === undefined;
    const place = `${at}[${i}].upto`;
    need(
      isOpen === (i + 1 === tiers.length),
      "E_TIERS",
      "the last tier must have no upper bound, and every other tier must have one",
      place,
    );
    if (isOpen) return;
    need(upto > below, "E_TIERS", "tier bounds must be positive and ascending", place);
    checkAmount(upto, place);
    below = upto;
  });
}

function checkSplit(payees: readonly SplitPayee[], at: string, ids: Set<string>): void {
  const parties = new Set<string>();
  payees.forEach((payee, i) => {
    checkPayee(payee, `${at}[${i}].`, ids);
    need(
      !parties.has(payee.party),
      "E_PARTY",
      `${payee.party} appears twice in the split`,
      `${at}[${i}].party`,
    );
    parties.add(payee.party);
  });
  need(
    sumOf(payees.map((payee) => payee.ppm)) === wholePpm,
    "E_SHARE_SUM",
    "the shares must sum to 1,000,000 ppm",
    at,
  );
}

function checkPayee(payee: SplitPayee, at: string, ids: Set<string>): void {
  const { cap, advance, withhold } = payee;
  checkParty(payee.party, `${at}party`);
  checkRate(payee.ppm, `${at}ppm`);
  need(payee.ppm > 0n, "E_RATE", "the share must be at least 1 ppm", `${at}ppm`);
  if (cap) {
    checkTotal(cap, `${at}cap.`, ids);
    checkParty(cap.overflow, `${at}cap.overflow`);
  }
  if (advance) {
    checkId(advance.id, `${at}advance.id`, ids);
    checkParty(advance.to, `${at}advance.to`);
    checkAmount(advance.total, `${at}advance.total`);
    checkRate(advance.rate_ppm, `${at}advance.rate_ppm`);
  }
  if (withhold) {
    checkParty(withhold.payee, `${at}withhold.payee`);
    checkRate(withhold.rate_ppm, `${at}withhold.rate_ppm`);
  }
}

function checkGuarantee({ party, guarantor, amount }: Guarantee, at: string): void {
  checkParty(party, `${at}.party`);
  checkParty(guarantor, `${at}.guarantor`);
  need(party !== guarantor, "E_PARTY", "a party cannot be its own guarantor", `${at}.guarantor`);
  checkAmount(amount, `${at}.amount`);
  need(amount > 0n, "E_AMOUNT", "the guaranteed amount must be positive", `${at}.amount`);
}

function checkTotal(cap: { id: string; total: bigint }, at: string, ids: Set<string>): void {
  checkId(cap.id, `${at}id`, ids);
  checkAmount(cap.total, `${at}total`);
}

function checkId(id: string, place: string, ids: Set<string>): void {
  need(id !== "", "E_FORMAT", "a counter id is required", place);
  need(!ids.has(id), "E_DUP_ID", `duplicate counter id ${id}`, place);
  ids.add(id);
}

function checkParty(party: string, place: string): void {
  need(party !== "", "E_PARTY", "a party is required", place);
}

function checkRate(ratePpm: bigint, place: string): void {
  need(
    ratePpm >= 0n && ratePpm <= wholePpm,
    "E_RATE",
    `the rate must be 0 to 1,000,000 ppm, not ${ratePpm}`,
    place,
  );
}

function checkAmount(amount: bigint, place: string): void {
  need(
    amount >= 0n && amount <= amountMax,
    "E_AMOUNT",
    `the amount must be 0 to ${amountMax} minor units`,
    place,
  );
}

function checkWord(word: string, known: readonly string[], place: string): void {
  const name = place.slice(place.lastIndexOf(".") + 1);
  need(
    known.includes(word),
    "E_STEPS",
    `${name} must be ${known.slice(0, -1).join(", ")} or ${known.at(-1)}`,
    place,
  );
}
