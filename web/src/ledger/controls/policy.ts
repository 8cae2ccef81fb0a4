import { recordTypes, type Shape } from "circula";
import { recordTypeLabel } from "../labels/labels.ts";

export type Policy = Shape<"PolicyState">;

/** The ledger keeps a change as `pending` even after it has taken effect. */
export function policyAt(stored: Policy, nowMs: number): Policy {
  const { current = {}, pending = {}, pending_from_s = "0" } = stored;
  if (pending_from_s === "0") return { current };
  return Number(pending_from_s) * 1000 <= nowMs ? { current: pending } : stored;
}

export const requiredKeys = (rule: Shape<"PolicyRule">) =>
  (["officer", "cdo", "finance"] as const)
    .map((usage) => ({ usage, count: rule[`${usage}_keys`] ?? 0 }))
    .filter(({ count }) => count > 0);

export const typeLabel = (number: number | undefined) =>
  recordTypeLabel(recordTypes.find(({ type }) => type === number)?.name);
