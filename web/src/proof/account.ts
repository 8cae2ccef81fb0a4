// What went through an account in a period. Plain data, as it has to leave a worker.

import { type AccountStatement, type MoneyCause, toHex } from "circula";

export interface AccountMove {
  readonly cause: MoneyCause;
  /** In hex: the payout, contract, event or close that it is about. */
  readonly reference: string;
  readonly amountMinor: bigint;
  /** The amounts of its lines. */
  readonly linesMinor: readonly bigint[];
}

export interface ProvenAccount {
  readonly exchange: string;
  /** Of posting, the second moment not in it; absent for all time. */
  readonly period?: { readonly fromMs: bigint; readonly toMs: bigint } | undefined;
  readonly openingMinor: bigint;
  readonly closingMinor: bigint;
  readonly moves: readonly AccountMove[];
}

export function accountIn(statement: AccountStatement): ProvenAccount {
  const { exchange, period, openingMinor, closingMinor, entries } = statement;
  const moves = entries.map(({ booked: { cause, reference, lines } }) => ({
    cause,
    reference: toHex(reference),
    amountMinor: lines.reduce((sum, { amount_minor }) => sum + amount_minor, 0n),
    linesMinor: lines.map(({ amount_minor }) => amount_minor),
  }));
  return { exchange, period, openingMinor, closingMinor, moves };
}
