// The steps of a deal or a sharing request, as the node reports them.
import type { Shape } from "circula";
import { timelineWords } from "circula/internal";
import { ApiProblem, ask } from "../api.ts";
import { language } from "../language.ts";
import { wordFor } from "./words.ts";

export type Step = Shape<"TimelineStep">;

export interface Steps {
  readonly steps: readonly Step[];
  readonly problem?: ApiProblem["problem"];
}

/** Its page does not depend on it, because a party can make a timeline too long, and a node of 0.5.0 has none. */
export async function timelineOf(subject: string, signal: AbortSignal): Promise<Steps> {
  try {
    return await ask<Shape<"Timeline">>(`/v1/timelines/${subject}`, { signal });
  } catch (fault) {
    if (fault instanceof ApiProblem) return { steps: [], problem: fault.problem };
    throw fault;
  }
}

export const stepName = ({ step }: Pick<Step, "step">) => wordFor(timelineWords[language()], step);
