// What has been done for a deal, and when, out of the histories of its listing, order and contract.

import type { Contract } from "../../ledger/deal/contract.ts";
import type { Dispute } from "../../ledger/deal/disputed.ts";
import type { HistoryRow } from "../../ledger/history.ts";

/** The effects of docs/reference/formats.md that are steps of a deal. */
const stepTypes = {
  1501: "listed",
  1601: "ordered",
  1602: "order_accepted",
  1603: "order_rejected",
  1604: "order_cancelled",
  1605: "order_expired",
  1701: "reported",
  1702: "settled",
  1703: "signed",
  1704: "amended",
  1705: "terminated",
  1706: "funded",
  1707: "released",
  2001: "delivery_started",
  2002: "delivery_suspended",
  2003: "delivered",
  2004: "acknowledged",
  2005: "delivery_ended",
  2103: "counted",
  2201: "accepted",
  2202: "rejected",
  2203: "deemed",
  2503: "decided",
} as const;

export type StepName =
  (typeof stepTypes)[keyof typeof stepTypes] | "disputed" | "ruled" | "agreed" | "withdrawn" | "returned";

/** The fields of these effects that the pages read. */
export interface StepFields {
  readonly place?: { readonly total_minor?: string };
  readonly sign?: { readonly total_minor?: string };
  readonly amend?: { readonly total_minor?: string };
  readonly n?: number;
  readonly milestones?: readonly (number | object)[];
  readonly settled_minor?: string;
  readonly price_minor?: string;
  readonly event?: string;
  readonly reason?: string;
}

export interface Step {
  readonly name: StepName;
  readonly ms: number;
  /** From 1 on; absent where it is about the whole deal. */
  readonly milestone?: number;
  readonly amountMinor?: string;
  /** "ev-…": how it was shared. */
  readonly event?: string;
  readonly reason?: string;
}

export function stepsOf(
  rows: readonly HistoryRow<StepFields>[],
  contract: Contract | undefined,
  isPurchase = false,
): Step[] {
  return rows.flatMap((row) => {
    if (!Object.hasOwn(stepTypes, row.type)) return [];
    const name = stepTypes[row.type as keyof typeof stepTypes];
    const { n, milestones = [], event, reason } = row.fields;
    const numbers = name === "deemed" ? milestones.filter((one) => typeof one === "number") : [n];
    return numbers.map((milestone) => {
      const amountMinor =
        name === "terminated" && contract && isPurchase
          ? returnedBy(row.fields, contract)
          : amountOf(name, row.fields, contract, milestone);
      return {
        name,
        ms: name === "deemed" ? silentSince(contract, milestone, row) : Number(row.time_ms),
        ...(milestone && { milestone }),
        ...(amountMinor && { amountMinor }),
        ...(event && { event }),
        ...(reason && { reason }),
      };
    });
  });
}

function amountOf(
  name: StepName,
  fields: StepFields,
  contract: Contract | undefined,
  milestone: number | undefined,
): string | undefined {
  if (name === "ordered") return fields.place?.total_minor;
  if (name === "settled") return fields.settled_minor;
  if (name === "decided") return fields.price_minor ?? "0";
  if (name === "signed") return fields.sign?.total_minor ?? "0";
  if (name === "amended") return fields.amend?.total_minor ?? "0";
  if (name === "reported") return contract?.total_minor;
  if (name !== "funded" && name !== "released") return undefined;
  return contract?.milestones[(milestone ?? 0) - 1]?.amount_minor;
}

/** A purchase funds all its milestones, so ending them returns their amounts. */
function returnedBy({ milestones = [] }: StepFields, contract: Contract): string | undefined {
  const ended = contract.milestones.filter((_, at) => milestones.includes(at + 1));
  const sum = ended.reduce((total, { amount_minor }) => total + BigInt(amount_minor), 0n);
  return sum > 0n ? String(sum) : undefined;
}

/** Silence accepts when its days are over; the ledger writes it down with the next block or record. */
function silentSince(
  contract: Contract | undefined,
  milestone: number | undefined,
  row: HistoryRow<StepFields>,
): number {
  const accepted = contract?.milestones[(milestone ?? 0) - 1]?.accepted_at_s;
  return accepted && accepted !== "0" ? Number(accepted) * 1000 : Number(row.time_ms);
}

/** A dispute about a settled milestone leaves no effect on the contract. */
export function disputeSteps({ fields }: Dispute): Step[] {
  const { milestone, status, price_minor, refunded_minor } = fields;
  const opened: Step = { name: "disputed", ms: Number(fields.opened_at_s) * 1000, milestone };
  if (status === "open" || status === "unspecified") return [opened];
  const ended = { ms: Number(fields.ended_at_s) * 1000, milestone };
  return [
    opened,
    { ...ended, name: status, ...(status !== "withdrawn" && { amountMinor: price_minor }) },
    ...(refunded_minor === "0" ? [] : [{ ...ended, name: "returned", amountMinor: refunded_minor } as const]),
  ];
}
