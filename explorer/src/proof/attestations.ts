import { type Attestation, detailedMax } from "../ledger/assessments/reports.ts";
import { words } from "../ledger/assessments/words.ts";
import { agreesWith, agreesWithHistory } from "./same.ts";
import type { Checkable } from "./use_proofs.ts";

/** The properties of <AllProofs> for a page that also shows these attestations. */
export function withAttestations(
  proofs: readonly Checkable[],
  covers: string,
  attestations: readonly Attestation[] = [],
) {
  const added = attestations
    .slice(0, detailedMax)
    .flatMap((one): Checkable[] => [
      { href: `/v1/proofs/${one.subject}`, agrees: agreesWith(one) },
      ...(one.history
        ? [{ href: `/v1/proofs/${one.subject}?history=1`, agrees: agreesWithHistory(one.history) }]
        : []),
    ]);
  return {
    of: [...proofs, ...added],
    covers: added.length > 0 ? `${covers} ${words().covers(detailedMax)}` : covers,
  };
}
