// What guarantors owe when a period is closed (docs/reference/income.md, "Guarantees").
import type { Guarantee } from "./agreement.ts";
import type { IncomeNode } from "./sale.ts";
import type { LineKind } from "./share_income.ts";

export interface TopUp {
  party: string;
  guarantor: string;
  earned: bigint;
  /** 1 or more. */
  amount: bigint;
}

const earnedKinds: readonly LineKind[] = ["advance", "withhold", "share"];

/** By party, after all refunds so far. */
export function earnedIn(nodes: Iterable<IncomeNode>): Map<string, bigint> {
  const earned = new Map<string, bigint>();
  for (const node of nodes) {
    for (const line of node.lines) {
      if (earnedKinds.includes(line.kind)) earned.set(line.for, (earned.get(line.for) ?? 0n) + line.left);
    }
  }
  return earned;
}

/** Those that are owed. */
export function topUps(guarantees: readonly Guarantee[], earned: ReadonlyMap<string, bigint>): TopUp[] {
  return guarantees.flatMap(({ party, guarantor, amount }) => {
    const reached = earned.get(party) ?? 0n;
    return reached < amount ? [{ party, guarantor, earned: reached, amount: amount - reached }] : [];
  });
}
