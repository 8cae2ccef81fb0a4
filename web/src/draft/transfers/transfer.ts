// The records with which a bank reports a line of its statement: a deposit, or the result of a payout.

import { LedgerError, type LedgerRecord, referenceDigest, type Shape, toHex } from "circula";
import { parseObjectId, plainAmount } from "circula/internal";
import { orUndefined } from "../../or_undefined.ts";
import { isoDay } from "../../time.ts";
import { bodyOf } from "../requests.ts";
import type { ProvenState } from "../review/proven.ts";
import { type BankLine, findLines, type Unavailable, withLines } from "./lines.ts";

/** In the order of submission: a payout that is recorded as returned can no longer be recorded as paid. */
export const transferKinds = ["deposit", "paid", "returned"] as const;

export interface Transfer {
  readonly record: LedgerRecord;
  readonly kind: (typeof transferKinds)[number];
  /** Of the bank reference, in hex. */
  readonly digest: string;
  readonly payout?: string;
  readonly date?: string;
  /** The deposit goes to the guarantee fund. */
  readonly isFund?: boolean | undefined;
  /** A payout's record lacks the following, so they are absent unless the payout is proven. */
  readonly member?: string | undefined;
  readonly exchange?: string | undefined;
  readonly currency?: string | undefined;
  readonly amountMinor?: string | undefined;
}

export function transferIn(record: LedgerRecord, state?: ProvenState): Transfer | undefined {
  const deposit = bodyOf({ record }, "FundsIn");
  if (deposit) {
    const {
      oid: member,
      exchange,
      currency,
      amount_minor: amountMinor,
      bank_reference,
      value_date_s,
    } = deposit;
    const date = isoDay(Number(value_date_s ?? 0) * 1000);
    return {
      record,
      kind: "deposit",
      isFund: deposit.guarantee_fund,
      digest: bank_reference?.digest ?? "",
      date,
      member,
      exchange,
      currency,
      amountMinor,
    };
  }
  const { paid, returned } = bodyOf({ record }, "Payout") ?? {};
  const { payout, bank_reference } = paid ?? returned ?? {};
  if (!payout) return undefined;
  const proven = state?.(`payout/${toHex(parseObjectId(payout).id)}`)?.fields ?? {};
  const {
    payee: member,
    exchange,
    currency,
    amount_minor: amountMinor,
  }: Partial<Shape<"PayoutState">> = proven;
  const digest = bank_reference?.digest ?? "";
  return {
    record,
    kind: paid ? "paid" : "returned",
    digest,
    payout,
    member,
    exchange,
    currency,
    amountMinor,
  };
}

/** In hex; empty for a text that cannot be a reference. */
export const digestIn = (text: string) =>
  orUndefined(() => toHex(referenceDigest(text).digest), LedgerError) ?? "";

/** Ignores case, width and spaces, as the ledger's references do. */
export const isSameText = (one: string, other = "") =>
  digestIn(one) !== "" && digestIn(one) === digestIn(other);

/** Whether a line has the record's reference, amount and date. Nothing proves its payer. */
export const describes = (
  line: BankLine,
  { digest, currency = "", amountMinor = "0", date = line.date }: Transfer,
) =>
  digestIn(line.reference) === digest &&
  line.currency === currency &&
  line.amount === plainAmount(BigInt(amountMinor), currency) &&
  line.date === date;

export interface StatementLines {
  readonly lines: readonly BankLine[];
  readonly unavailable?: Unavailable | undefined;
}

/** The lines that a colleague saved when signing these records. */
export async function linesOf(transfers: readonly Transfer[], signal: AbortSignal): Promise<StatementLines> {
  const found = await Promise.all(
    Array.from(
      Map.groupBy(transfers, ({ exchange = "" }) => exchange),
      ([exchange, some]) =>
        withLines(exchange, (portal) =>
          findLines(portal, { digests: some.map(({ digest }) => digest) }, signal),
        ),
    ),
  );
  return {
    lines: found.flatMap((one) => (typeof one === "string" ? [] : one.lines)),
    unavailable: found.find((one) => typeof one === "string"),
  };
}
