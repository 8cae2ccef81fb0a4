import { share } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import type { AttestationFields } from "../attestation_forms.ts";
import { scoresOf } from "./reports.ts";
import { words } from "./words.ts";

export const badgeKinds = (attestations: readonly AttestationFields[]) =>
  (["quality", "compliance", "conformity"] as const).filter((kind) =>
    attestations.some((one) => one.kind === kind),
  );

/** Summarises attestations in force. Quality has no pass mark, so its badge gives the lowest and highest score. */
export function AssessmentBadges({ of }: { of: readonly AttestationFields[] }) {
  const say = words();
  const scores = of.filter(({ kind }) => kind === "quality").flatMap(scoresOf);
  const range = () => [...new Set([Math.min(...scores), Math.max(...scores)])].map(share).join("–");
  const badges = badgeKinds(of).map((kind) =>
    kind === "quality" ? (
      <Badge tone="info">{say.qualityRange(range())}</Badge>
    ) : (
      <Badge tone="valid">{say.badges[kind]}</Badge>
    ),
  );
  return badges.length > 0 ? <div class="row">{badges}</div> : null;
}
