// Chooses the records that return an amount to the buyer. No single record applies to every state of a milestone.
import type { Shape } from "circula";
import { sum } from "../amount.ts";
import type { ChosenDocument } from "../documents/transfer.ts";
import type { NewRecord } from "../draft/new_record.ts";
import type { Contract, Milestone } from "../ledger/deal/contract.ts";

/** A contract at an exchange, with its milestones as of ledger time. */
export interface Refundable extends Contract {
  readonly id: string;
  readonly deal: Shape<"Deal">;
}

type Row = Milestone & Shape<"Deal">["milestones"][number] & { readonly number: number };

/** One milestone's part of a refund. */
interface Step {
  readonly row: Row;
  readonly minor: bigint;
  readonly way: "abandon" | "reject" | "settle" | "refund" | "agree";
}

export type Plan = ReturnType<typeof planRefund>;

export const rowsOf = ({ milestones, deal }: Refundable): Row[] =>
  milestones.flatMap((one, at) => {
    const state = deal.milestones[at];
    return state ? { ...one, ...state, number: at + 1 } : [];
  });

const netOf = (rows: readonly Row[]) => sum(rows.map(({ net_minor }) => BigInt(net_minor)));
const fundedRows = (of: Refundable) => rowsOf(of).filter(({ standing }) => standing === "funded");

/** The price of the deliveries that have started. */
export const chargedMinor = (of: Refundable) => netOf(rowsOf(of).filter(({ refundable }) => refundable));
export const mostMinor = (of: Refundable) => chargedMinor(of) + netOf(fundedRows(of));

function wayOf(row: Row, minor: bigint, endsAccess: boolean, continues: boolean): Step["way"] {
  const { standing, status, net_minor, amount_minor, trigger } = row;
  const isWhole = minor === BigInt(net_minor);
  if (standing === "disputed") return "agree";
  if (status === "delivering" && isWhole) return "abandon";
  if (endsAccess) return "agree";
  // A withdrawn month would also end the access to an API in the later months, which the buyer still pays.
  if (status === "delivered" && isWhole && !continues) return "reject";
  // A settlement cannot differ from a bill.
  if (status === "accepted" && !isWhole && net_minor === amount_minor && trigger !== "usage") return "settle";
  return status === "settled" ? "refund" : "agree";
}

/**
 * Takes the amount from the newest deliveries. Milestones that have not started can only be cancelled together, which
 * happens if the deliveries do not cover the amount, or if access ends. The plan is invalid below `leastMinor`.
 */
export function planRefund(of: Refundable, amount: bigint, endsAccess: boolean) {
  const rows = rowsOf(of);
  const isEnding = endsAccess || amount > chargedMinor(of);
  const unstarted = rows.filter(({ standing }) => ["signed", "funded"].includes(standing));
  const cancelled = isEnding ? unstarted : [];
  const started = rows.filter(({ refundable }) => refundable).toReversed();
  const running = started.filter(({ status }) => status === "delivering");
  let rest = amount - (isEnding ? netOf(fundedRows(of)) : 0n);
  const steps: Step[] = [];
  for (const row of new Set([...running, ...started])) {
    const minor = rest < BigInt(row.net_minor) ? rest : BigInt(row.net_minor);
    const way = wayOf(row, minor, endsAccess, unstarted.length > cancelled.length);
    // Only an agreed price ends a licence, even if it is the old price.
    const isNeeded = minor > 0n || (endsAccess && !steps.some((step) => step.way === "agree"));
    if (isNeeded) steps.push({ row, minor, way });
    rest -= minor;
  }
  const withdrawn = steps.filter(({ way }) => way === "abandon" || way === "reject");
  const remaining = rows.filter(({ status }) => status !== "terminated").length;
  return {
    steps,
    endsAccess: endsAccess && steps.some(({ way }) => way === "agree"),
    cancels: cancelled.length > 0,
    withdraws: withdrawn.length > 0,
    /** The licence then ends without an agreement. */
    endsEverything: cancelled.length + withdrawn.length === remaining,
    leastMinor: isEnding ? netOf([...fundedRows(of), ...running]) : 0n,
    netMinor: BigInt(of.deal.net_minor) - netOf(cancelled) - sum(steps.map(({ minor }) => minor)),
  };
}

export const priceAfter = ({ row, minor }: Step) => BigInt(row.net_minor) - minor;

export const termination = (contract: string): NewRecord => ({
  body: "Contract",
  fields: { terminate: { contract } },
});

/** A settlement needs `invoice`, and a rejection `findings`. */
export function recordsOf(
  { id: contract, exchange }: Refundable,
  { steps, cancels, endsAccess }: Plan,
  { invoice, findings }: Record<"invoice" | "findings", ChosenDocument | undefined>,
): NewRecord[] {
  const digestOf = (document?: ChosenDocument) => ({ suite: 1, digest: document?.digest ?? "" });
  const recordOf = (step: Step): NewRecord => {
    const about = { contract, milestone: step.row.number };
    const price = String(priceAfter(step));
    const abandon: NewRecord = { body: "Delivery", fields: { ...about, terminate: {} } };
    switch (step.way) {
      case "abandon":
        return abandon;
      case "reject":
        return {
          body: "Acceptance",
          fields: { ...about, reject: {}, findings: digestOf(findings) },
          documents: findings ? [findings] : [],
          followedBy: abandon,
        };
      case "settle":
        return {
          body: "Settle",
          fields: { ...about, amount_minor: price, invoice: digestOf(invoice) },
          documents: invoice ? [invoice] : [],
          signers: [{ oid: exchange, usages: ["finance"], count: 1 }],
        };
      case "refund":
        return {
          body: "Refund",
          fields: { event: step.row.event, amount_minor: String(step.minor), reason: "agreed" },
        };
      case "agree":
        return {
          body: "Dispute",
          fields: { agree: { ...about, price_minor: price, end_licence: endsAccess } },
        };
    }
  };
  const by = (...ways: Step["way"][]) => steps.filter(({ way }) => ways.includes(way)).map(recordOf);
  // A termination could end the running deliveries itself. The seller cannot dry-run the records after a rejection.
  return [
    ...by("abandon"),
    ...(cancels ? [termination(contract)] : []),
    ...by("settle", "refund", "agree"),
    ...by("reject"),
  ];
}
