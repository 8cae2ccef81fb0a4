// What a SETTLE record says of a sale: its nodes, and what the agreements had counted before it.
import { toHex } from "../crypto/bytes.ts";
import {
  type CarryRead,
  type CounterRead,
  type EventNodeState,
  EventSettled,
  IncomeBooked,
  NodeDistributed,
} from "../generated/messages.ts";
import type { RecordEffect } from "../proof/receipt.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import { sumOf, wholePpm } from "./rounding.ts";

export interface RecordedEvent {
  /** Its id in hex. */
  readonly event: string;
  readonly settled: EventSettled;
  /** By path. */
  readonly nodes: ReadonlyMap<string, EventNodeState>;
  /** Without those at zero. */
  readonly counters: readonly CounterRead[];
  readonly carries: readonly CarryRead[];
  /** Present if confidential nodes are withheld: the products, in hex, through which the reader's income passes. */
  readonly ownProducts?: ReadonlySet<string> | undefined;
}

const idBytes = 16;
/** Rounding leaves a payee behind by a few units at most. */
const carryMost = 1_000n * wholePpm;

export function differs(place: string, detail: string): LedgerError {
  return new LedgerError("E_PROOF", detail, place);
}

/**
 * Finds the sale among the effects of an entry. E_PROOF when there is none, or one that no ledger writes; E_NOT_PARTY when
 * the reader may not see how it was shared.
 */
export function readEvent(effects: readonly RecordEffect[]): RecordedEvent {
  const shown = effects
    .flatMap(({ subject, effect }) => (subject && effect ? [{ subject, content: effect.content }] : []))
    .sort((a, b) => (a.subject < b.subject ? -1 : 1));
  const sale = shown.find(({ content }) => contentAs(EventSettled, content));
  const settled = sale && contentAs(EventSettled, sale.content);
  if (!settled) throw differs("event", "the entry contains no settlement");
  const nodes = new Map<string, EventNodeState>();
  const counters: CounterRead[] = [];
  const carries: CarryRead[] = [];
  for (const { subject, content } of shown) {
    const distributed = contentAs(NodeDistributed, content);
    if (!distributed) continue;
    if (!distributed.node || !subject.startsWith(`${sale.subject}/`))
      throw differs(subject, "no node of this event");
    nodes.set(subject.slice(sale.subject.length + 1), distributed.node);
    counters.push(...distributed.counters);
    carries.push(...distributed.carries);
  }
  const isPartial = nodes.size < settled.nodes && shown.length < effects.length;
  const income = shown.flatMap(({ content }) => contentAs(IncomeBooked, content)?.lines ?? []);
  const ownProducts =
    isPartial && hasWithheldNodes(nodes, settled) ? productsPaying(income, nodes) : undefined;
  if (isPartial && !ownProducts)
    throw new LedgerError("E_NOT_PARTY", `${nodes.size} of ${settled.nodes} nodes are shown`, "event");
  const event = {
    event: sale.subject.slice("event/".length),
    settled,
    nodes,
    counters,
    carries,
    ownProducts,
  };
  if (!hasValues(event)) throw differs("event", "the event contains an invalid id or number");
  return event;
}

/** Every node except the root results from one royalty line. */
function hasWithheldNodes(nodes: RecordedEvent["nodes"], settled: EventSettled): boolean {
  const lines = [...nodes.values()].flatMap((node) => node.lines);
  const implied = 1 + lines.filter(({ kind }) => kind === "royalty").length;
  return nodes.size < implied && implied <= settled.nodes;
}

/**
 * The products that pay these lines, directly or through royalties. Undefined without lines, or if a node on the way to a
 * line is missing, which confidentiality never causes.
 */
function productsPaying(
  income: IncomeBooked["lines"],
  nodes: RecordedEvent["nodes"],
): Set<string> | undefined {
  const products = new Set<string>();
  const paths = new Set(income.map(({ path }) => path));
  for (const path of paths) {
    const node = nodes.get(path);
    if (!node) return undefined;
    products.add(toHex(node.product));
    if (path.includes(".")) paths.add(path.slice(0, path.lastIndexOf(".")));
    // The other nodes of these products change the same counters.
    for (const [other, { product }] of nodes) if (products.has(toHex(product))) paths.add(other);
  }
  return products.size > 0 ? products : undefined;
}

const isId = (bytes: Uint8Array) => bytes.length === idBytes;

function hasValues({ settled, nodes, counters, carries }: RecordedEvent): boolean {
  return (
    isId(settled.product) &&
    isId(settled.agreement) &&
    counters.every((read) => isId(read.agreement) && read.value > 0n) &&
    carries.every((read) => isId(read.agreement) && isCarry(read.carry_ppm)) &&
    [...nodes.values()].every((node) => isId(node.product) && isId(node.agreement))
  );
}

function isCarry(carry: readonly bigint[]): boolean {
  return sumOf(carry) === 0n && carry.every((part) => part <= carryMost && part >= -carryMost);
}
