// Shares the income of a recorded sale again, and compares: how a vendor verifies a payment up to the sale, without
// trusting who computed it. What goes in has been proven before.
import { equalBytes, toHex } from "../crypto/bytes.ts";
import { EventNodeState, NodeLine } from "../generated/messages.ts";
import { objectId, objectText } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { encode } from "../wire/message.ts";
import type { RevenueAgreement } from "./agreement.ts";
import { type Counters, carryKey, newCounters, tierKey, usedKey } from "./counters.ts";
import { type ProvenSubjects, statedVersions } from "./proven_agreements.ts";
import { differs, type RecordedEvent } from "./recorded_event.ts";
import { wholePpm } from "./rounding.ts";
import { type IncomeNode, shareSale } from "./sale.ts";
import type { IncomeLine } from "./share_income.ts";

/** The nodes of a sale as they were computed, depth first, and the agreements' counters after it. */
export interface Recomputed {
  readonly nodes: readonly IncomeNode[];
  readonly counters: Counters;
}

const recordLimits = { nodes: 64, lines: 256 };

/** Replaces the agreement of a node that is withheld, or that may share counters with a withheld node. */
const placeholder: RevenueAgreement = {
  agreement: "",
  version: 0n,
  product: "",
  effective_from: 0n,
  rounding: "lrm",
  steps: [{ kind: "split", payees: [{ party: "", ppm: wholePpm }] }],
};

/**
 * `subjects` has those that `subjectsNeeded(event.nodes.values())` names. Throws E_PROOF with the place of the first
 * difference, such as "0.1[2]" for a node and its line, and E_NOT_FOUND when a subject is missing. If the event has
 * `ownProducts`, only their nodes are recomputed and returned.
 */
export function recompute(event: RecordedEvent, subjects: ProvenSubjects): Recomputed {
  const stated = statedVersions(event, subjects);
  const { product, time_s: time, gross_minor: amount, nodes: count } = event.settled;
  const counters = countersBefore(event);
  const { ownProducts } = event;
  const isChecked = (name: string) => ownProducts?.has(toHex(objectId("product", name))) ?? true;
  const nodes = asProof(() =>
    shareSale(
      { product: objectText("product", product), time, amount },
      (name) => (isChecked(name) ? stated.get(name) : placeholder),
      counters,
      recordLimits,
    ),
  ).filter((node) => isChecked(node.product));
  const recorded = [...event.nodes.values()].filter((node) =>
    isChecked(objectText("product", node.product)),
  ).length;
  if (nodes.length !== recorded || (!ownProducts && nodes.length !== count)) {
    throw differs("event", `computed ${nodes.length} nodes, recorded ${recorded}`);
  }
  for (const node of nodes) compare(node, event.nodes.get(node.path));
  return { nodes, counters };
}

/** What cannot be computed was not recorded by an honest ledger. */
export function asProof<T>(compute: () => T, place?: string): T {
  try {
    return compute();
  } catch (fault) {
    throw fault instanceof LedgerError ? differs(place ?? fault.field, fault.detail) : fault;
  }
}

function countersBefore(event: RecordedEvent): Counters {
  const counters = newCounters();
  for (const { agreement, id, period, value } of event.counters) {
    const name = objectText("agreement", agreement);
    if (period) counters.tiers.set(tierKey(name, id, period), value);
    else counters.used.set(usedKey(name, id), value);
  }
  for (const { agreement, version, royalty_list, carry_ppm } of event.carries) {
    const list = royalty_list ? "royalty_steps" : "steps";
    counters.carry.set(carryKey(objectText("agreement", agreement), BigInt(version), list), carry_ppm);
  }
  return counters;
}

function compare(node: IncomeNode, recorded: EventNodeState | undefined): void {
  if (!recorded) throw differs(node.path, "the node is missing");
  const lines = node.lines.map(recordedLine);
  for (let i = 0; i < Math.max(lines.length, recorded.lines.length); ++i) {
    const place = linePlace(node, i);
    const [expected, found] = [lines[i], recorded.lines[i]];
    if (!found) throw differs(place, "the line is missing");
    if (!expected) throw differs(place, "unexpected line");
    if (equalBytes(encode(NodeLine, expected), encode(NodeLine, found))) continue;
    throw differs(place, `recorded ${found.amount_minor}, computed ${expected.amount_minor}`);
  }
  const whole = { ...idsOf(node), gross_minor: node.gross, lines };
  if (equalBytes(encode(EventNodeState, whole), encode(EventNodeState, recorded))) return;
  throw differs(node.path, "the node's product, agreement or gross amount differs");
}

export function linePlace(node: IncomeNode, line: number): string {
  return `${node.path}[${line}]`;
}

/** As messages have them. */
export function idsOf({ product, agreement, version }: IncomeNode) {
  return {
    product: objectId("product", product),
    agreement: objectId("agreement", agreement),
    version: Number(version),
  };
}

function recordedLine({ step, kind, payee, for: for_party, amount: amount_minor }: IncomeLine): NodeLine {
  const isRoyalty = kind === "royalty";
  return {
    step,
    kind,
    payee: isRoyalty ? "" : payee,
    for_party,
    amount_minor,
    refunded_minor: 0n,
    royalty_product: isRoyalty ? objectId("product", payee) : new Uint8Array(),
  };
}
