// How the income of one product is shared, in the words of docs/reference/income.md, "Agreements". Amounts are minor units,
// times seconds since 1970.

export type Rounding = "lrm" | "carry";
export type Base = "gross" | "net" | "rem";
export type TierPeriod = "none" | "month" | "year";

export interface TaxStep {
  kind: "tax";
  payee: string;
  rate_ppm: bigint;
}

export interface FixedStep {
  kind: "fixed";
  payee: string;
  amount: bigint;
}

export interface PercentStep {
  kind: "percent";
  payee: string;
  rate_ppm: bigint;
  base: Base;
  min?: bigint;
  max?: bigint;
  cap?: { id: string; total: bigint };
}

export interface TieredStep {
  kind: "tiered";
  id: string;
  payee: string;
  base: Base;
  period: TierPeriod;
  /** The last one has no `upto`. */
  tiers: { upto?: bigint; rate_ppm: bigint }[];
}

export interface RoyaltyStep {
  kind: "royalty";
  base: Base;
  items: { product: string; rate_ppm: bigint }[];
}

export interface RecoupStep {
  kind: "recoup";
  id: string;
  payee: string;
  rate_ppm: bigint;
  total: bigint;
}

export interface SplitPayee {
  party: string;
  ppm: bigint;
  cap?: { id: string; total: bigint; overflow: string };
  advance?: { id: string; to: string; total: bigint; rate_ppm: bigint };
  withhold?: { payee: string; rate_ppm: bigint };
}

export interface SplitStep {
  kind: "split";
  payees: SplitPayee[];
}

export type RevenueStep =
  TaxStep | FixedStep | PercentStep | TieredStep | RoyaltyStep | RecoupStep | SplitStep;

export interface Guarantee {
  party: string;
  guarantor: string;
  amount: bigint;
}

/** One version of an agreement. */
export interface RevenueAgreement {
  agreement: string;
  version: bigint;
  product: string;
  effective_from: bigint;
  effective_to?: bigint;
  rounding: Rounding;
  steps: RevenueStep[];
  /** For income that is a royalty; without them `steps` hold for it too. */
  royalty_steps?: RevenueStep[];
  guarantees?: Guarantee[];
}

export const amountMax = 9_000_000_000_000_000n;
