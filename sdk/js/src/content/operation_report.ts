// The yearly report of an authorised operation, computed only from verified bundles (docs/reference/proofs.md,
// "Operation reports"). cli/proofs/operation_report.cpp must compute the same report.
import { fromHex, toHex } from "../crypto/bytes.ts";
import {
  AssetState,
  OperatedState,
  OperationState,
  OperationYearState,
  OrgState,
  ProductState,
} from "../generated/messages.ts";
import { type BundleFacts, isAnswer } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { parseTime, timeText } from "../values/time.ts";
import type { MessageType } from "../wire/message.ts";
import type { AssetQuestion, Steps } from "./asset_report.ts";

interface Named {
  readonly id: string;
  readonly name: string;
}

type AmountItem =
  | "settled"
  | "refunded"
  | "income"
  | "cost"
  | "subsidies"
  | "profit"
  | "tax"
  | "deduction"
  | "revenue_cap"
  | "excess"
  | "shortfall";
export type OperationFigure =
  | { readonly item: AmountItem; readonly amount_minor: string }
  | { readonly item: "profit_rate" | "deviation" | "tolerance"; readonly ppm: number };

/** Has the fields of `circula report operation --json`. */
export interface OperationReport {
  readonly operation_id: string;
  readonly year: string;
  /** The time of the oldest bundle's block. */
  readonly proven_ms: string;
  readonly department: Named;
  readonly operator: Named;
  readonly first_day: string;
  readonly last_day: string;
  readonly currency: string;
  readonly resources: readonly Named[];
  /** At the end of the year. */
  readonly products: readonly (Named & {
    readonly unit: OperatedState["unit"];
    readonly price_cap_micros?: string;
  })[];
  readonly figures: readonly OperationFigure[];
  readonly conclusion: "provisional" | "no_revenue_cap" | "within_tolerance" | "beyond_tolerance";
}

const day = (seconds: bigint) => timeText(seconds).slice(0, 10);
const amount = (item: AmountItem, minor = 0n) => ({ item, amount_minor: String(minor) });

function compareWithCap(
  totals: OperationYearState | undefined,
): Pick<OperationReport, "figures" | "conclusion"> {
  const { settled_minor = 0n, refunded_minor = 0n, revenue_cap: cap } = totals ?? {};
  const income = settled_minor - refunded_minor;
  const figures: OperationFigure[] = [
    amount("settled", settled_minor),
    amount("refunded", refunded_minor),
    amount("income", income),
  ];
  if (!cap) return { figures, conclusion: "no_revenue_cap" };
  const { costs, cap_minor, tolerance_ppm } = cap;
  const distance = income > cap_minor ? income - cap_minor : cap_minor - income;
  figures.push(
    amount("cost", costs?.cost_minor),
    amount("subsidies", costs?.subsidies_minor),
    { item: "profit_rate", ppm: costs ? costs.bond_yield_ppm + costs.margin_ppm : 0 },
    amount("profit", cap.profit_minor),
    amount("tax", costs?.tax_minor),
    amount("deduction", costs?.deduction_minor),
    amount("revenue_cap", cap_minor),
    amount(income > cap_minor ? "excess" : "shortfall", distance),
  );
  // In hundredths of a percent, and only below 1,000 times the cap.
  if (distance < cap_minor * 1000n)
    figures.push({
      item: "deviation",
      ppm: Number((distance * 20_000n + cap_minor) / (2n * cap_minor)) * 100,
    });
  figures.push({ item: "tolerance", ppm: tolerance_ppm });
  const isBeyond = distance * 1_000_000n > cap_minor * BigInt(tolerance_ppm);
  return { figures, conclusion: isBeyond ? "beyond_tolerance" : "within_tolerance" };
}

export function* operationReportSteps(id: Uint8Array, year: number): Steps<OperationReport> {
  const beforeMs = parseTime(`${year + 1}-01-01T00:00:00+08:00`) * 1000n;
  let provenMs = 2n ** 64n;
  function* read<Fields extends object>(
    type: MessageType<Fields>,
    key: string,
    question: AssetQuestion = { ask: "value" },
  ): Steps<Fields | undefined> {
    const facts = yield [key, question];
    if (facts.block.time_ms < provenMs) provenMs = facts.block.time_ms;
    const found = question.ask === "value" ? facts.value : facts.events.at(-1);
    if (found && !found.content.type && type.name === OperationYearState.name)
      throw new LedgerError("E_PROOF", `cannot decode the amounts of ${key}`);
    return found && contentAs(type, found.content);
  }
  function* party(oid: string): Steps<Named> {
    return { id: oid, name: (yield* read(OrgState, `org/${oid}`))?.profile?.name ?? "" };
  }

  const operation_id = objectText("operation", id);
  const totals = yield* read(OperationYearState, `operation_year/${toHex(id)}/${year}`);
  const operation = yield* read(OperationState, `operation/${toHex(id)}`);
  if (!operation) throw new LedgerError("E_NOT_FOUND", `${operation_id} does not exist`);
  const department = yield* party(operation.department);
  const operator = yield* party(operation.operator);
  const resources = [];
  for (const { asset } of operation.resources) {
    const state = yield* read(AssetState, `asset/${toHex(asset)}`);
    resources.push({ id: objectText("asset", asset), name: state?.description?.title ?? "" });
  }
  const products = [];
  for (const product of operation.products) {
    const operated = yield* read(OperatedState, `operated/${toHex(product)}`, { ask: "before", beforeMs });
    if (!operated) break; // this product and the following ones are newer than the year
    products.push({
      id: objectText("product", product),
      name: (yield* read(ProductState, `product/${toHex(product)}`))?.title ?? "",
      unit: operated.unit,
      ...(operated.capped_at_s !== 0n && { price_cap_micros: String(operated.price_cap_micros) }),
    });
  }
  const { figures, conclusion } = compareWithCap(totals);
  return {
    operation_id,
    year: String(year),
    proven_ms: String(provenMs),
    department,
    operator,
    first_day: day(operation.from_s),
    last_day: day(operation.ended_at_s || operation.to_s - 1n),
    currency: operation.currency,
    resources,
    products,
    figures,
    conclusion: provenMs < beforeMs ? "provisional" : conclusion,
  };
}

/** Recomputes a report from exactly the bundles that it requested, in that order. */
export function operationReportFrom(bundles: readonly BundleFacts[]): OperationReport {
  const incomplete = new LedgerError("E_PROOF", "the proofs do not form an operation's report");
  const [, hex = "", year] = /^operation_year\/(\w{32})\/(\d{4})$/.exec(bundles[0]?.subject ?? "") ?? [];
  const id = fromHex(hex);
  if (!id || !(Number(year) > 1970)) throw incomplete;
  const steps = operationReportSteps(id, Number(year));
  let step = steps.next();
  for (const facts of bundles) {
    if (step.done || !isAnswer(facts, ...step.value)) throw incomplete;
    step = steps.next(facts);
  }
  if (!step.done) throw incomplete;
  return step.value;
}
