// A sale, its royalties and their royalties: a tree of nodes, each shared by the agreement of its product
// (docs/reference/income.md, "Royalties").
import { LedgerError } from "../values/problem.ts";
import { amountMax, type RevenueAgreement } from "./agreement.ts";
import { timeMax, timeMin } from "./calendar.ts";
import type { Counters } from "./counters.ts";
import { type IncomeLine, shareIncome } from "./share_income.ts";

export interface IncomeNode {
  /** "0" is the sale, "0.1" its second royalty. */
  path: string;
  product: string;
  agreement: string;
  version: bigint;
  gross: bigint;
  lines: IncomeLine[];
  /** The nodes that its royalty lines became. */
  royalties: Map<IncomeLine, IncomeNode>;
}

export interface Sale {
  product: string;
  time: bigint;
  amount: bigint;
}

/** The version that shares the income of a product at a time. */
export type InForce = (product: string, time: bigint) => RevenueAgreement | undefined;

export interface SaleLimits {
  nodes: number;
  lines: number;
}
const fileLimits: SaleLimits = { nodes: 256, lines: 65_535 };
const nodesAboveMax = 8;

/** All nodes, depth first. What an error leaves behind in the counters is for the caller to undo. */
export function shareSale(
  sale: Sale,
  inForce: InForce,
  counters: Counters,
  limits: SaleLimits = fileLimits,
): IncomeNode[] {
  checkAmount(sale.amount);
  if (sale.time < timeMin || sale.time > timeMax)
    throw new LedgerError("E_TIME", "the year must be 1 to 9999", "time");
  const nodes: IncomeNode[] = [];
  let lines = 0;

  const walk = (product: string, gross: bigint, path: string, above: readonly string[]): IncomeNode => {
    if (above.includes(product))
      throw new LedgerError("E_CYCLE", `product ${product} would pay royalties to itself`, path);
    if (above.length > nodesAboveMax)
      throw new LedgerError(
        "E_DEPTH",
        `the royalties are nested more than ${nodesAboveMax} levels deep`,
        path,
      );
    if (nodes.length === limits.nodes)
      throw new LedgerError("E_NODES", `the distribution has more than ${limits.nodes} nodes`, path);
    const agreement = inForce(product, sale.time);
    if (!agreement)
      throw new LedgerError(
        "E_NO_AGREEMENT",
        `no revenue agreement is in force for ${product} at time ${sale.time}`,
        path,
      );
    const { agreement: name, version } = agreement;
    const node: IncomeNode = {
      path,
      product,
      agreement: name,
      version,
      gross,
      lines: [],
      royalties: new Map(),
    };
    nodes.push(node);
    node.lines = shareIncome(agreement, { path, gross, time: sale.time }, counters);
    lines += node.lines.length;
    if (lines > limits.lines)
      throw new LedgerError("E_LIMIT", `the distribution has more than ${limits.lines} lines`, path);
    const below = [...above, product];
    for (const line of node.lines) {
      if (line.kind !== "royalty") continue;
      node.royalties.set(line, walk(line.payee, line.amount, `${path}.${node.royalties.size}`, below));
    }
    return node;
  };
  walk(sale.product, sale.amount, "0", []);
  return nodes;
}

export function checkAmount(amount: bigint): void {
  if (amount < 1n || amount > amountMax)
    throw new LedgerError("E_AMOUNT", `the amount must be 1 to ${amountMax} minor units`, "amount");
}
