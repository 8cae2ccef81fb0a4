import { hasDisputes } from "circula/internal";
import { Badge } from "../components/Badge.tsx";
import type { Tone } from "../components/tone.ts";
import type { DisputeFields } from "../ledger/deal/disputed.ts";
import { relatedTo, rulesInForce } from "../ledger/queries.ts";
import { words } from "./words.ts";

/** The disputes of a contract, most recently changed first. Undefined before rules 3. */
export async function disputesOf(subject: string, signal: AbortSignal) {
  return hasDisputes(await rulesInForce(signal))
    ? relatedTo<DisputeFields>(subject, ["dispute"], signal)
    : undefined;
}

export const hasPassed = (deadlineS: string, nowMs: number) => Number(deadlineS) * 1000 <= nowMs;
export const hasReply = ({ submissions, claimant }: DisputeFields) =>
  submissions.some(({ by }) => by !== claimant);
export const hasPrice = ({ status }: DisputeFields) => status === "ruled" || status === "agreed";

/** The field of DISPUTE `open` for a recall, or for an asset whose consent was withdrawn. */
export const occasionField = (id: string) => (id.startsWith("ro-") ? "reg_order" : "asset");

const tones = {
  reply: "pending",
  ruling: "pending",
  overdue: "overdue",
  withdrawn: "inactive",
  agreed: "valid",
  ruled: "valid",
} satisfies Record<string, Tone>;

export function stageOf(fields: DisputeFields, nowMs: number): keyof typeof tones {
  const { status, rule_by_s, reply_by_s } = fields;
  if (status !== "open" && status !== "unspecified") return status;
  if (hasPassed(rule_by_s, nowMs)) return "overdue";
  return hasReply(fields) || hasPassed(reply_by_s, nowMs) ? "ruling" : "reply";
}

export function Stage({ of, nowMs }: { of: DisputeFields; nowMs: number }) {
  const stage = stageOf(of, nowMs);
  return <Badge tone={tones[stage]}>{words().stages[stage]}</Badge>;
}
