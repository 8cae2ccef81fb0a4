import type { Shape } from "circula";
import type { Tone } from "../../components/tone.ts";
import { isoDay } from "../../time.ts";

export type PledgeFields = Required<Shape<"PledgeState">>;

export const stageTones = {
  open: "valid",
  overdue: "overdue",
  released: "inactive",
  enforced: "inactive",
} satisfies Record<string, Tone>;

/** A pledge is overdue, and can be enforced, from the day after its due date. */
export function stageOf({ status, maturity_s }: PledgeFields, nowMs: number): keyof typeof stageTones {
  if (status === "released" || status === "enforced") return status;
  return isoDay(nowMs) > isoDay(`${maturity_s}000`) ? "overdue" : "open";
}
