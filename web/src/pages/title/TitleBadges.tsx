import type { TitleState } from "circula/internal";
import { Badge } from "../../components/Badge.tsx";
import type { Tone } from "../../components/tone.ts";
import type { Restriction } from "../../ledger/restriction/load.ts";
import { RestrictionBadge } from "../../ledger/restriction/Restriction.tsx";
import type { Standing } from "./standing.ts";
import { words } from "./words.ts";

const tones: Readonly<Record<TitleState, Tone>> = {
  none: "inactive",
  applied: "pending",
  notice: "pending",
  refused: "down",
  in_force: "valid",
  lapsed: "inactive",
  revoked: "down",
  deregistered: "inactive",
};

interface Props {
  readonly standing: Standing;
  readonly inherited: Restriction | undefined;
  readonly isPledged?: boolean;
}

/** A frozen or blocked title is never shown in green, although its certificate remains valid. */
export function TitleBadges({ standing: { state, entries, isRecalled }, inherited, isPledged }: Props) {
  const say = words();
  const isFrozen = entries.reg_orders.length > 0 || inherited?.freeze !== undefined;
  const isRestricted = isFrozen || inherited !== undefined;
  return (
    <>
      {!(isRestricted && state === "in_force") && <Badge tone={tones[state]}>{say.states[state]}</Badge>}{" "}
      {isRestricted && (
        <RestrictionBadge isFrozen={isFrozen} isRecalled={isRecalled || inherited?.freeze?.recall} />
      )}{" "}
      {isPledged && <Badge tone="warning">{say.pledged}</Badge>}{" "}
      {entries.objections.length > 0 && <Badge tone="warning">{say.objected}</Badge>}
    </>
  );
}
