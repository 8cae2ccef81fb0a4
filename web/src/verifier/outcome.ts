// The outcome of each added file.

import { readRecovery, type Verification, verify } from "circula";
import { bundlesIn } from "circula/internal";
import { type Added, faultText, type Given } from "./given.ts";

export type Outcome = { readonly file: Added } & (
  | { readonly status: "verified" | "failed"; readonly found: readonly Verification[] }
  | { readonly status: "unreadable"; readonly fault: string }
  /** It is of a wrong kind, or waits for the file by which it is verified. */
  | { readonly status: "unchecked"; readonly needs?: "policy" | "genesis" }
  /** A draft, or a file that the user trusts. */
  | { readonly status: "loaded" }
);

export const isSettled = ({ status }: Outcome) => status === "verified" || status === "loaded";

export function outcomeOf(file: Added, given: Given): Outcome {
  try {
    return judge(file, given);
  } catch (fault) {
    return { file, status: "unreadable", fault: faultText(fault) };
  }
}

function judge(file: Added, { policy, earlier, founding, recoveries, isConflicting }: Given): Outcome {
  const verified = (proofs: readonly (string | Uint8Array)[]): Outcome => {
    const options = { earlier, recoveries, ...(founding && { founding }) };
    const found = proofs.map((proof) => verify(proof, policy ?? "", options));
    // Only bundles are shown as the parts of a file.
    const isGood = (one: Verification) => one.verified && (file.kind === "proof" || one.kind === "bundle");
    return { file, status: found.every(isGood) ? "verified" : "failed", found };
  };
  const needs = (what: "policy" | "genesis"): Outcome => ({ file, status: "unchecked", needs: what });
  switch (file.kind) {
    case "unreadable":
      return { file, status: "unreadable", fault: file.fault };
    case "wrong":
      return { file, status: "unchecked" };
    case "proof":
      if (file.needsGenesis) return founding ? verified([file.bytes]) : needs("genesis");
      return policy ? verified([file.bytes]) : needs("policy");
    case "collection":
    case "details":
      return policy ? verified(bundlesIn(file.text)) : needs("policy");
    case "recovery":
      if (!founding) return needs("genesis");
      readRecovery(founding, file.text);
      return { file, status: "loaded" };
    default:
      return { file, status: isConflicting && file.kind !== "draft" ? "unchecked" : "loaded" };
  }
}
