import type { RevenueAgreement } from "./agreement.ts";
import { checkSuccession, checkTerms } from "./agreement_check.ts";

/** The accepted versions of all agreements (docs/reference/income.md, "Versions"). */
export interface Register {
  /** A version that may not follow, or has a fault, is thrown out with the first of its errors. */
  add(next: RevenueAgreement): void;
  inForce(product: string, time: bigint): RevenueAgreement | undefined;
  /** The last version that begins before `time`, even if it has ended. */
  lastBefore(agreement: string, time: bigint): RevenueAgreement | undefined;
}

export function newRegister(): Register {
  const versions = new Map<string, RevenueAgreement[]>();
  const ofProduct = new Map<string, string>();
  return {
    add(next) {
      const list = versions.get(next.agreement) ?? [];
      checkSuccession(next, list.at(-1), ofProduct.get(next.product));
      checkTerms(next);
      list.push(next);
      versions.set(next.agreement, list);
      ofProduct.set(next.product, next.agreement);
    },
    inForce(product, time) {
      const last = versions
        .get(ofProduct.get(product) ?? "")
        ?.findLast((version) => version.effective_from <= time);
      return (last?.effective_to ?? time + 1n) > time ? last : undefined;
    },
    lastBefore(agreement, time) {
      return versions.get(agreement)?.findLast((version) => version.effective_from < time);
    },
  };
}
