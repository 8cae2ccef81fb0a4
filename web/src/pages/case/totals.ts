// Lists and adds up the amounts that the ledger posted for a case. No share is computed here.

import { requiredAmount } from "circula";
import type { CaseMoney, GuaranteePosting, Sale } from "./money.ts";

export interface Payment {
  readonly kind: "sale" | "refund" | "guarantee";
  /** The sale or, for a guarantee, the closing record. */
  readonly id: string;
  readonly postedMs: number;
  readonly product: string;
  readonly from: string;
  readonly to: string;
  /** Empty if the payment was only reported. */
  readonly exchange: string;
  readonly currency: string;
  readonly minor: bigint;
}

type Postings = Pick<CaseMoney, "sales" | "guarantees">;

/** Newest first. */
export function paymentsOf({ sales, guarantees }: Postings): Payment[] {
  return [...sales.flatMap(salePayments), ...guaranteePayments(guarantees)].sort(
    (a, b) => b.postedMs - a.postedMs,
  );
}

function salePayments({ id, contract, history }: Sale): Payment[] {
  const { product, buyer, seller, exchange, currency } = contract;
  return history.rows.map(({ time_ms, fields }, index) => {
    const common = { id, postedMs: Number(time_ms), product, exchange, currency };
    return index === 0
      ? { ...common, kind: "sale", from: buyer, to: seller, minor: BigInt(fields.gross_minor ?? 0) }
      : { ...common, kind: "refund", from: seller, to: buyer, minor: BigInt(fields.amount_minor ?? 0) };
  });
}

/** A guarantee is posted to both parties under one line number, and the reader may see either or both. */
function guaranteePayments(postings: readonly GuaranteePosting[]): Payment[] {
  const payments = new Map<string, Payment>();
  for (const { subject, row } of postings) {
    const [, owner = "", currency = ""] = subject.split("/");
    const { lines = [], exchange = "" } = row.fields;
    for (const { line = 0, product = "", for_party = "", amount_minor = "0" } of lines) {
      const minor = BigInt(amount_minor);
      const direction =
        minor < 0n ? { from: owner, to: for_party, minor: -minor } : { from: for_party, to: owner, minor };
      const common = { id: row.record ?? "", postedMs: Number(row.time_ms), product, exchange, currency };
      if (minor !== 0n) payments.set(`${row.index}/${line}`, { ...common, ...direction, kind: "guarantee" });
    }
  }
  return [...payments.values()];
}

/** Refunds, and guarantees that the organisation paid, are negative. */
export interface Recipient extends Record<Payment["kind"] | "net", bigint> {
  readonly oid: string;
  readonly currency: string;
}

/** Largest net amount first. */
export function recipientsOf({ sales, guarantees }: Postings): Recipient[] {
  const recipients = new Map<string, Recipient>();
  const add = (oid: string, currency: string, kind: Payment["kind"], minor: bigint) => {
    const sums = recipients.get(oid + currency) ?? {
      oid,
      currency,
      sale: 0n,
      refund: 0n,
      guarantee: 0n,
      net: 0n,
    };
    sums[kind] += minor;
    sums.net += minor;
    recipients.set(oid + currency, sums);
  };
  for (const { contract, splits } of sales) {
    for (const line of splits.flatMap(({ fields }) => fields.lines)) {
      if (!line.payee) continue; // a royalty, which has its own split
      add(line.payee, contract.currency, "sale", requiredAmount(line, "amount_minor"));
      add(line.payee, contract.currency, "refund", -requiredAmount(line, "refunded_minor"));
    }
  }
  for (const { from, to, currency, minor } of guaranteePayments(guarantees)) {
    add(from, currency, "guarantee", -minor);
    add(to, currency, "guarantee", minor);
  }
  return [...recipients.values()].sort((a, b) => Number(b.net - a.net));
}
