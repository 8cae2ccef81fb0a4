import { Badge } from "../components/Badge.tsx";
import { allowsStale } from "../page_currency.ts";
import { checkpointHeading, type ProofTimes } from "./checkpoint_heading.ts";
import { words } from "./words.ts";

export interface Coverage {
  /** A sentence that names the proven parts of the page, and the unverified ones. */
  readonly covers?: string | undefined;
}

export function MatchBadge() {
  const say = words();
  return allowsStale() ? (
    <Badge tone="warning">{say.matchesOldState}</Badge>
  ) : (
    <Badge tone="valid">{say.matches}</Badge>
  );
}

/** The time and the extent of what a page's proofs establish. It stays visible while their details are collapsed. */
export function Scope({ of, covers }: Coverage & { of: readonly (ProofTimes | undefined)[] }) {
  const heading = checkpointHeading(of);
  return (
    <p class="proof-scope quiet">
      {heading && <b>{heading}</b>} {covers}
    </p>
  );
}
