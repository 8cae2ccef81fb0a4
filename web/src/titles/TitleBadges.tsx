import type { TitleState, TitleStory } from "circula/internal";
import { Badge } from "../components/Badge.tsx";
import type { Tone } from "../components/tone.ts";
import type { Restriction } from "../ledger/restriction/load.ts";
import { RestrictionBadge } from "../ledger/restriction/Restriction.tsx";
import { openEvents, standingOf } from "./standing.ts";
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
  readonly story: TitleStory;
  readonly inherited: Restriction | undefined;
}

/** A frozen or blocked title is never shown in green, although its certificate remains valid. */
export function TitleBadges({ story, inherited }: Props) {
  const say = words();
  const { state, freezes } = standingOf(story);
  const has = (kind: string) => openEvents(story, kind).length > 0;
  const isFrozen = freezes.length > 0 || inherited?.freeze !== undefined;
  const isRestricted = isFrozen || inherited !== undefined;
  return (
    <>
      {!(isRestricted && state === "in_force") && <Badge tone={tones[state]}>{say.states[state]}</Badge>}{" "}
      {isRestricted && (
        <RestrictionBadge isFrozen={isFrozen} isRecalled={has("recalled") || inherited?.freeze?.recall} />
      )}{" "}
      {has("pledged") && <Badge tone="warning">{say.pledged}</Badge>}{" "}
      {has("objected") && <Badge tone="warning">{say.objected}</Badge>}
    </>
  );
}
