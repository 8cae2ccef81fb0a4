// A summary of a title's story: its state, holders and restrictions at the story's time.

import type { Holder } from "circula";
import { isFreeze, type StoryEvent, type TitleState, type TitleStory } from "circula/internal";
import { type RightKind, rightKinds } from "../ledger/titles.ts";

export interface HeldRight {
  readonly kind: RightKind;
  readonly holders: readonly Holder[];
}

export interface Standing {
  readonly state: TitleState;
  /** Since when; of a notice, until when. */
  readonly ms: number;
  /** Why it was refused or revoked, where somebody wrote a note. */
  readonly note: string;
  /** Of the certificate; 0 without one. */
  readonly issuedMs: number;
  readonly endsMs: number;
  readonly rights: readonly HeldRight[];
  /** The freezes and recalls in force, including inherited ones. */
  readonly freezes: readonly StoryEvent[];
}

export const openEvents = ({ events }: TitleStory, kind: string) =>
  events.filter((event) => event.isOpen && event.kind === kind);

export const applicantsOf = ({ registerEntry, events }: TitleStory): readonly string[] =>
  registerEntry.applicants ?? events.slice(0, 1).map(({ facts }) => facts.by ?? "");

export function standingOf({ state, events, certificate, rights }: TitleStory): Standing {
  const issuedMs = events.find(({ kind }) => kind === "certified")?.timeMs ?? 0;
  const endsMs = Number(certificate?.valid_to_s ?? 0) * 1000;
  const cause =
    events.findLast(({ kind }) => kind === state) ?? events.find(({ kind }) => kind === "retired");
  const dates: Partial<Record<TitleState, number>> = {
    in_force: issuedMs,
    lapsed: endsMs,
    notice: Number(cause?.facts.until_s) * 1000,
  };
  return {
    state,
    ms: dates[state] ?? cause?.timeMs ?? 0,
    note: cause?.facts.reason ?? "",
    issuedMs,
    endsMs,
    rights: rights.map(({ letter, changes }) => ({
      kind: rightKinds[letter],
      holders: changes.at(-1)?.after ?? [],
    })),
    freezes: events.filter((event) => event.isOpen && isFreeze(event)),
  };
}
