// The stage of a sharing request.
import type { Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import type { Tone } from "../components/tone.ts";
import { standingOf } from "../ledger/standing.ts";
import type { words } from "./words.ts";

export type RequestFields = Shape<"ShareState">;
export type Request = RelatedSubject<RequestFields> & Pick<Shape<"ShareSubject">, "due_ms" | "overdue">;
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
  unanswered: "warning",
};

/** Undefined for a time that is not set. */
export const timeMs = (seconds: string | undefined) => Number(seconds) * 1000 || undefined;

export const stageOf = (request: Request) => standingOf(request) as Stage;
