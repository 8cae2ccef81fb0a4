// The stage of a sharing request.
import type { Shape } from "circula";
import type { Tone } from "../components/tone.ts";
import type { words } from "./words.ts";

export type RequestFields = Shape<"ShareState">;
type Stage = keyof ReturnType<typeof words>["stages"];

export const stageTones: Record<Stage, Tone> = {
  requested: "pending",
  incomplete: "pending",
  granted: "pending",
  provided: "valid",
  correcting: "warning",
  refused: "down",
  suspended: "frozen",
  expired: "inactive",
  ended: "inactive",
};

/** Undefined for a time that is not set. */
export const timeMs = (seconds: string | undefined) => Number(seconds) * 1000 || undefined;

const hasDefect = ({ correction }: RequestFields) =>
  Boolean(correction?.defect) && !timeMs(correction?.corrected_at_s);

export function stageOf(request: RequestFields, nowMs: number): Stage {
  const { status = "unspecified", terms, provided_at_s } = request;
  if (status !== "granted" && status !== "suspended") return status === "unspecified" ? "requested" : status;
  if (Number(terms?.to_s) * 1000 <= nowMs) return "expired";
  if (status === "suspended" || !timeMs(provided_at_s)) return status;
  return hasDefect(request) ? "correcting" : "provided";
}

/** The provider's running deadline, exclusive. */
export function dueMs(request: RequestFields, nowMs: number): number | undefined {
  const deadlines: Partial<Record<Stage, string | undefined>> = {
    requested: request.answer_due_s,
    granted: request.provide_due_s,
    correcting: request.correction?.due_s,
  };
  return timeMs(deadlines[stageOf(request, nowMs)]);
}
