// Agreements and events as a file has them (docs/reference/income.md, "Scenario files").
import { LedgerError } from "../values/problem.ts";
import type {
  FixedStep,
  Guarantee,
  PercentStep,
  RecoupStep,
  RevenueAgreement,
  RevenueStep,
  RoyaltyStep,
  SplitPayee,
  SplitStep,
  TaxStep,
  TieredStep,
} from "./agreement.ts";
import { choice, integer, list, object, optional, type Reader, text, word } from "./form.ts";

export interface SaleEvent {
  type: "revenue";
  id: string;
  product: string;
  /** In seconds since 1970. */
  time: bigint;
  amount: bigint;
}

export interface RefundEvent {
  type: "refund";
  id: string;
  /** The id of the sale. */
  of: string;
  /** Without effect. */
  time?: bigint;
  amount: bigint;
}

/** Of the period from `from` until before `to`. */
export interface CloseEvent {
  type: "close";
  id: string;
  agreement: string;
  from: bigint;
  to: bigint;
}

export type IncomeEvent = SaleEvent | RefundEvent | CloseEvent;

export interface Scenario {
  agreements: RevenueAgreement[];
  events: IncomeEvent[];
}

const taxStep = object<TaxStep>({ kind: word, payee: text, rate_ppm: integer });
const fixedStep = object<FixedStep>({ kind: word, payee: text, amount: integer });
const percentStep = object<PercentStep>({
  kind: word,
  payee: text,
  rate_ppm: integer,
  base: word,
  min: optional(integer),
  max: optional(integer),
  cap: optional(object({ id: text, total: integer })),
});
const tieredStep = object<TieredStep>({
  kind: word,
  id: text,
  payee: text,
  base: word,
  period: word,
  tiers: list(object<TieredStep["tiers"][number]>({ upto: optional(integer), rate_ppm: integer })),
});
const royaltyStep = object<RoyaltyStep>({
  kind: word,
  base: word,
  items: list(object({ product: text, rate_ppm: integer })),
});
const recoupStep = object<RecoupStep>({
  kind: word,
  id: text,
  payee: text,
  rate_ppm: integer,
  total: integer,
});
const splitStep = object<SplitStep>({
  kind: word,
  payees: list(
    object<SplitPayee>({
      party: text,
      ppm: integer,
      cap: optional(object({ id: text, total: integer, overflow: text })),
      advance: optional(object({ id: text, to: text, total: integer, rate_ppm: integer })),
      withhold: optional(object({ payee: text, rate_ppm: integer })),
    }),
  ),
});
const step = choice<RevenueStep>(
  "kind",
  {
    tax: taxStep,
    fixed: fixedStep,
    percent: percentStep,
    tiered: tieredStep,
    royalty: royaltyStep,
    recoup: recoupStep,
    split: splitStep,
  },
  // Refuses the agreement alone, when it is checked.
  (value) => ({ kind: (value as RevenueStep).kind }) as RevenueStep,
);

const agreement = object<RevenueAgreement>(
  {
    agreement: text,
    version: integer,
    product: text,
    effective_from: integer,
    effective_to: optional(integer),
    rounding: word,
    steps: list(step),
    royalty_steps: optional(list(step)),
    guarantees: optional(list(object<Guarantee>({ party: text, guarantor: text, amount: integer }))),
  },
  ["ccy"],
);

const event = choice<IncomeEvent>(
  "type",
  {
    revenue: object<SaleEvent>({ type: word, id: text, product: text, time: integer, amount: integer }),
    refund: object<RefundEvent>({ type: word, id: text, of: text, time: optional(integer), amount: integer }),
    close: object<CloseEvent>({ type: word, id: text, agreement: text, from: integer, to: integer }),
  },
  (_, place) => {
    throw new LedgerError("E_FORMAT", "expected revenue, refund or close", `${place}.type`);
  },
);

export const readScenario: Reader<Scenario> = object<Scenario>(
  { agreements: list(agreement), events: list(event) },
  ["id", "title", "currency", "expected"],
);
