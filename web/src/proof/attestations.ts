import { type Attestation, detailedMax } from "../ledger/assessments/reports.ts";
import { words } from "../ledger/assessments/words.ts";
import { historyProof, valueProof } from "./same.ts";
import type { Checkable } from "./use_proofs.ts";

/** The properties of <AllProofs> for a page that also shows these attestations. */
export function withAttestations(
  proofs: readonly Checkable[],
  covers: string,
  attestations: readonly Attestation[] = [],
) {
  const added = attestations
    .slice(0, detailedMax)
    .flatMap((one) => [
      valueProof(one),
      ...(one.history ? [historyProof({ ...one.history, subject: one.subject })] : []),
    ]);
  return {
    of: [...proofs, ...added],
    covers: added.length > 0 ? `${covers} ${words().covers(detailedMax)}` : covers,
  };
}
