/** Divides a total in proportion to the weights. The last part takes the remainder. */
export function inProportion(total: bigint, weights: readonly bigint[]): bigint[] {
  const sum = (parts: readonly bigint[]) => parts.reduce((a, b) => a + b, 0n);
  // The ledger refuses a milestone of 0 in a paid deal.
  const parts = weights.slice(0, -1).map((weight) => (total * weight) / sum(weights) || 1n);
  return [...parts, total - sum(parts)];
}

/** The ledger requires a hold to outlast the acceptance period by this much. */
const holdMarginDays = 5;

/** The earliest expiry, in seconds, that the ledger accepts for a hold. */
export function holdExpiry(milestones: readonly { due_s?: string }[], acceptanceDays: number, nowMs: number) {
  const lastDueS = Math.max(...milestones.map(({ due_s }) => Number(due_s)), Math.ceil(nowMs / 1000));
  return lastDueS + (acceptanceDays + holdMarginDays) * 86_400;
}
