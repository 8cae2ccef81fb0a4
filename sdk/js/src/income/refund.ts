// What a refund takes back from whom (docs/reference/income.md, "Refunds").
import { LedgerError } from "../values/problem.ts";
import type { Counters } from "./counters.ts";
import { share, sumOf } from "./rounding.ts";
import { checkAmount, type IncomeNode } from "./sale.ts";
import type { IncomeLine } from "./share_income.ts";

export interface RefundNode {
  node: IncomeNode;
  gross: bigint;
  /** Those that give something back; `number` counts all lines of the node from 0. */
  lines: { number: number; line: IncomeLine; amount: bigint }[];
}

/** Lowers what is left of the sale's lines, and the counters that they had raised. */
export function refund(sale: IncomeNode, amount: bigint, counters: Counters): RefundNode[] {
  checkAmount(amount);
  const left = sumOf(sale.lines.map((line) => line.left));
  if (amount > left)
    throw new LedgerError("E_REFUND_EXCEEDS", `only ${left} of the sale remains refundable`, "amount");
  const nodes: RefundNode[] = [];

  const walk = (node: IncomeNode, gross: bigint): void => {
    const weights = node.lines.map((line) => line.left);
    const parts = share(gross, weights);
    const lines = node.lines
      .map((line, number) => ({ number, line, amount: parts[number] ?? 0n }))
      .filter((part) => part.amount > 0n);
    nodes.push({ node, gross, lines });
    for (const { line, amount } of lines) {
      line.left -= amount;
      for (const key of line.raised) counters.used.set(key, (counters.used.get(key) ?? 0n) - amount);
    }
    for (const { line, amount } of lines) {
      const below = node.royalties.get(line);
      if (below) walk(below, amount);
    }
  };
  walk(sale, amount);
  return nodes;
}
