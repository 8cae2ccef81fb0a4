// What `evaluate()` gives: `expected` of docs/reference/income.md, "Scenario files".
import type { Code } from "../values/problem.ts";
import { type Counters, type Journal, shownKey } from "./counters.ts";
import type { TopUp } from "./guarantee.ts";
import type { RefundNode } from "./refund.ts";
import type { IncomeNode } from "./sale.ts";
import type { IncomeLine, LineKind } from "./share_income.ts";

export interface Outcome {
  agreements: ({ agreement: string; version: bigint } & (Accepted | Refused))[];
  results: EventResult[];
  /** What each payee holds after all events. */
  totals: Record<string, bigint>;
  /** The counters that are not zero. */
  state: {
    used: Record<string, bigint>;
    tiers: Record<string, bigint>;
    carry: Record<string, readonly bigint[]>;
  };
}

export interface Accepted {
  ok: true;
}
export interface Refused {
  ok: false;
  error: Code;
}

/** A sale and a refund have nodes, a close has top-ups. */
export type EventResult = { id: string } & (
  | (Accepted & { nodes: SharedNode[] })
  | (Accepted & { topups: TopUp[] })
  | Refused
);

/** The income of one product out of a sale, or what a refund takes back of it. */
export interface SharedNode {
  path: string;
  product: string;
  agreement: string;
  version: bigint;
  gross: bigint;
  lines: SharedLine[];
}

export interface SharedLine {
  /** Of a sale: the step that gave it. */
  step?: number;
  /** Of a refund: the line of the sale's node. */
  line?: number;
  kind: LineKind;
  /** "product:NAME" when the kind is "royalty". */
  payee: string;
  amount: bigint;
  /** Whose part of the split this is. */
  for?: string;
  /** The path of the node that the royalty became. */
  child?: string;
}

export function saleNode(node: IncomeNode): SharedNode {
  return sharedNode(
    node,
    node.gross,
    node.lines.map((line) => {
      const shared: SharedLine = {
        step: line.step,
        kind: line.kind,
        payee: payeeOf(line),
        amount: line.amount,
      };
      const child = node.royalties.get(line);
      if (line.for) shared.for = line.for;
      if (child) shared.child = child.path;
      return shared;
    }),
  );
}

export function refundNode({ node, gross, lines }: RefundNode): SharedNode {
  return sharedNode(
    node,
    gross,
    lines.map(({ number, line, amount }) => ({
      line: number,
      kind: line.kind,
      payee: payeeOf(line),
      amount,
    })),
  );
}

function sharedNode(node: IncomeNode, gross: bigint, lines: SharedLine[]): SharedNode {
  const { path, product, agreement, version } = node;
  return { path, product, agreement, version, gross, lines };
}

function payeeOf(line: IncomeLine): string {
  return line.kind === "royalty" ? `product:${line.payee}` : line.payee;
}

export function stateOf({ used, tiers, carry }: Counters): Outcome["state"] {
  return {
    used: shownCounters(used, (value) => value === 0n),
    tiers: shownCounters(tiers, (value) => value === 0n),
    carry: shownCounters(carry, (values) => values.every((value) => value === 0n)),
  };
}

function shownCounters<T>(counters: Journal<T>, isZero: (value: T) => boolean): Record<string, T> {
  const counted = [...counters.entries()].filter(([, value]) => !isZero(value));
  return sortedObject(counted.map(([key, value]) => [shownKey(key), value]));
}

export function sortedObject<T>(entries: Iterable<[string, T]>): Record<string, T> {
  return Object.fromEntries([...entries].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
