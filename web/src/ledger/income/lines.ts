// The lines of an income statement, one for each amount that was booked.
import {
  type IncomeKind,
  type IncomeStatement,
  type MoneyPlace,
  type ObjectKind,
  objectText,
  toHex,
} from "circula";

export interface Line {
  /** The proof of a period does not contain it: it comes from the node, or from further proofs. */
  readonly postedMs: bigint | undefined;
  /** For a guarantee, the last second of its period. */
  readonly soldMs: bigint;
  readonly kind: IncomeKind;
  readonly isRefund: boolean;
  readonly isGuarantee: boolean;
  readonly place: MoneyPlace;
  readonly amountMinor: bigint;
  /** All income up to and including this line. */
  readonly balanceMinor: bigint;
  /** The organisation that paid, or for which the guarantee was settled. */
  readonly party: string;
  /** In hex; empty where there is none. */
  readonly product: string;
  /** Empty for reported income. */
  readonly exchange: string;
  readonly entry: bigint;
  /** "ev-…": the sale behind it; empty for a guarantee, which is settled for a period. */
  readonly sale: string;
  /** The sale, or in hex the record that settled the guarantee. */
  readonly reference: string;
  readonly contract: string;
  /** "ag-…@1" */
  readonly agreement: string;
  /** "node 0.0 step 3"; empty for a guarantee. */
  readonly step: string;
}

export function linesOf(
  { entries, openingMinor }: IncomeStatement,
  timeOf: (entry: bigint) => bigint | undefined = () => undefined,
): Line[] {
  let balanceMinor = openingMinor;
  return entries.flatMap(({ entry, booked }) => {
    const isGuarantee = booked.cause === "period_close";
    const sale = isGuarantee ? "" : idText("event", booked.event);
    return booked.lines.map((line) => {
      balanceMinor += line.amount_minor;
      return {
        postedMs: timeOf(entry),
        soldMs: booked.event_time_s * 1000n,
        kind: line.kind,
        isRefund: booked.cause === "refund",
        isGuarantee,
        place: line.went,
        amountMinor: line.amount_minor,
        balanceMinor,
        party: isGuarantee ? line.for_party : booked.payer,
        product: toHex(line.product),
        exchange: booked.exchange,
        entry,
        sale,
        reference: sale || toHex(booked.event),
        contract: idText("contract", booked.contract),
        agreement: `${idText("agreement", line.agreement)}@${line.version}`,
        step: line.path && `node ${line.path} step ${line.step}`,
      };
    });
  });
}

const idText = (kind: ObjectKind, id: Uint8Array) => (id.length === 16 ? objectText(kind, id) : "");

export type Cause = "sales" | "refunds" | "guarantees";

/** Omits the places without lines. */
export function totalsOf(lines: readonly Line[]): { place: MoneyPlace; amountMinor: bigint }[] {
  return (["account", "suspense", "reported"] as const).flatMap((place) => {
    const own = lines.filter((line) => line.place === place);
    return own.length > 0 ? { place, amountMinor: sumOf(own) } : [];
  });
}

export const kindOf = ({ kind, amountMinor }: Line) =>
  kind === "top_up" && amountMinor < 0n ? "given" : kind;

export function causeOf({ isRefund, isGuarantee }: Line): Cause {
  if (isGuarantee) return "guarantees";
  return isRefund ? "refunds" : "sales";
}

export const sumOf = (lines: readonly Pick<Line, "amountMinor">[]) =>
  lines.reduce((sum, { amountMinor }) => sum + amountMinor, 0n);
