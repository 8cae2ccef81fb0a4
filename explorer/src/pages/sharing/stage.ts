// The stage of a sharing request, and the operations that it offers to each reader.
import type { Shape } from "circula";
import type { Who } from "../../api_types.ts";
import type { Tone } from "../../components/tone.ts";
import type { words } from "./words.ts";

export type RequestFields = Shape<"ShareState">;
type Stage = keyof ReturnType<typeof words>["stages"];
export type Operation = keyof ReturnType<typeof words>["actions"];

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

/** The usual operations. The dry run decides whether one is permitted. */
export function operationsFor(
  request: RequestFields,
  who: Pick<Who, "oid" | "kinds">,
  nowMs: number,
): Operation[] {
  const stage = stageOf(request, nowMs);
  const isProvider = who.oid === request.provider;
  const isReceiver = who.oid === request.receiver;
  const isAuthority = !isProvider && !isReceiver && who.kinds.includes("regulator");
  const decides = isProvider || isAuthority;
  const isUnanswered = stage === "requested" || stage === "incomplete";
  const isOver = stage === "refused" || stage === "expired" || stage === "ended";
  const canPostpone = isProvider && stage === "requested" && nowMs < Number(request.answer_due_s) * 1000;
  const offered: Partial<Record<Operation, boolean>> = {
    grant:
      (decides && isUnanswered) || (stage === "refused" && (isAuthority || request.decided_by === who.oid)),
    refuse: decides && isUnanswered && request.attribute === "conditional",
    ask: canPostpone && !timeMs(request.asked_at_s),
    extend: canPostpone && !request.extended_working_days,
    complete: isReceiver && stage === "incomplete",
    provided: isProvider && stage === "granted",
    correct: isReceiver && stage === "provided",
    corrected: isProvider && !isOver && hasDefect(request),
    suspend:
      (isAuthority && stage === "granted") ||
      ((isAuthority || (isProvider && !request.resumed_by)) &&
        (stage === "provided" || stage === "correcting")),
    resume: stage === "suspended" && (isAuthority || request.suspended_by === who.oid),
    end: !isOver && (isReceiver || isAuthority || request.suspended_by === who.oid),
  };
  return (Object.keys(offered) as Operation[]).filter((operation) => offered[operation]);
}
