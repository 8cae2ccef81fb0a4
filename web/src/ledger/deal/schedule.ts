import standard from "../../../../definitions/contract_defaults.json";
import { isoDay } from "../../time.ts";

/** Divides a total in proportion to the weights. The last part takes the remainder. */
export function inProportion(total: bigint, weights: readonly bigint[]): bigint[] {
  const sum = (parts: readonly bigint[]) => parts.reduce((a, b) => a + b, 0n);
  // The ledger refuses a milestone of 0 in a paid deal.
  const parts = weights.slice(0, -1).map((weight) => (total * weight) / sum(weights) || 1n);
  return [...parts, total - sum(parts)];
}

/** The exclusive end, in seconds, of the day that is `days` after that of `ms`. */
export const endOfDayAfter = (ms: number, days: number) =>
  Date.parse(`${isoDay(ms)}T24:00+08:00`) / 1000 + days * 86_400;

/** The end of the first day on which the ledger lets a hold expire. */
export function holdExpiry(milestones: readonly { due_s?: string }[], acceptanceDays: number, nowMs: number) {
  const lastMs = Math.max(...milestones.map(({ due_s = 0 }) => Number(due_s) * 1000 - 1), nowMs);
  return endOfDayAfter(lastMs, acceptanceDays + standard.ledger.hold_margin_days);
}
