// The terms of an agreement as the ledger has them, in the words of docs/reference/income.md, "Income on the ledger".
import type { AgreementStep, AgreementTerms, ShareBase, SplitPayee, Tier } from "../generated/messages.ts";
import { objectText } from "../values/object_id.ts";
import type { Base, SplitPayee as Payee, RevenueAgreement, RevenueStep } from "./agreement.ts";

type Terms = Pick<RevenueAgreement, "rounding" | "steps" | "royalty_steps" | "guarantees">;

/** Words that are not known stay as they are: checkTerms() finds them. */
export function readTerms({ rounding, steps, royalty_steps, guarantees }: AgreementTerms): Terms {
  return {
    rounding: rounding === "largest_remainder" ? "lrm" : (rounding as "carry"),
    steps: steps.map(readStep),
    royalty_steps: royalty_steps.map(readStep),
    guarantees: guarantees.map(({ party, guarantor, amount_minor }) => ({
      party,
      guarantor,
      amount: amount_minor,
    })),
  };
}

function readStep({ tax, fixed, percent, tiered, royalty, recoup, split }: AgreementStep): RevenueStep {
  if (tax) return { kind: "tax", payee: tax.payee, rate_ppm: BigInt(tax.rate_ppm) };
  if (fixed) return { kind: "fixed", payee: fixed.payee, amount: fixed.amount_minor };
  if (percent) {
    const { payee, rate_ppm, base, min_minor, max_minor, cap } = percent;
    return {
      kind: "percent",
      payee,
      rate_ppm: BigInt(rate_ppm),
      base: readBase(base),
      min: min_minor,
      ...(max_minor === 0n ? {} : { max: max_minor }),
      ...(cap && { cap: { id: cap.id, total: cap.total_minor } }),
    };
  }
  if (tiered) {
    const { id, payee, base, period, tiers } = tiered;
    return {
      kind: "tiered",
      id,
      payee,
      base: readBase(base),
      period: period as "none",
      tiers: tiers.map(readTier),
    };
  }
  if (royalty) {
    const items = royalty.items.map(({ product, rate_ppm }) => ({
      product: objectText("product", product),
      rate_ppm: BigInt(rate_ppm),
    }));
    return { kind: "royalty", base: readBase(royalty.base), items };
  }
  if (recoup) {
    const { id, payee, rate_ppm, total_minor } = recoup;
    return { kind: "recoup", id, payee, rate_ppm: BigInt(rate_ppm), total: total_minor };
  }
  return { kind: "split", payees: (split?.payees ?? []).map(readPayee) };
}

function readBase(base: ShareBase): Base {
  return base === "remaining" ? "rem" : (base as Base);
}

function readTier({ upto_minor, rate_ppm }: Tier) {
  return { rate_ppm: BigInt(rate_ppm), ...(upto_minor === 0n ? {} : { upto: upto_minor }) };
}

function readPayee({ party, share_ppm, cap, advance, withhold }: SplitPayee): Payee {
  return {
    party,
    ppm: BigInt(share_ppm),
    ...(cap && { cap: { id: cap.id, total: cap.total_minor, overflow: cap.overflow } }),
    ...(advance && {
      advance: {
        id: advance.id,
        to: advance.to,
        total: advance.total_minor,
        rate_ppm: BigInt(advance.rate_ppm),
      },
    }),
    ...(withhold && { withhold: { payee: withhold.payee, rate_ppm: BigInt(withhold.rate_ppm) } }),
  };
}
