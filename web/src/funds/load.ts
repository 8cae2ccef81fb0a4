// A member's funds, by exchange and currency.
import { requiredAmount, type Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import { relatedTo, subjectFields } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";
import type { AccountAt } from "./address.ts";

const empty = { avail: 0n, held: 0n, transit: 0n, susp: 0n, claw: 0n, due: 0n };

export type Part = keyof typeof empty;
export const parts = Object.keys(empty) as Part[];

export interface Funds extends Record<Part, bigint> {
  readonly exchange: string;
  readonly currency: string;
}

const memberKinds = ["avail", "susp", "claw", "due"] as const;

export interface MemberAccount extends Omit<RelatedSubject<Shape<"AccountState">>, "kind"> {
  readonly kind: (typeof memberKinds)[number];
  readonly exchange: string;
  readonly currency: string;
}

/** Omits the accounts that an exchange keeps for its members. */
export async function ownAccounts(oid: string, signal: AbortSignal): Promise<MemberAccount[]> {
  const accounts = await relatedTo<Shape<"AccountState">>(`org/${oid}`, ["account"], signal);
  return accounts.flatMap((account) => {
    const [, name, owner, exchange = "", currency = ""] = account.subject.split(/[/@]/);
    const kind = memberKinds.find((each) => each === name);
    return kind && owner === oid ? [{ ...account, kind, exchange, currency }] : [];
  });
}

export const availableKey = (oid: string, { exchange, currency }: AccountAt) =>
  `account/avail/${oid}@${exchange}/${currency}`;

export async function availableFunds(oid: string, at: AccountAt, signal: AbortSignal) {
  const account = await subjectFields<Shape<"AccountState">>(availableKey(oid, at), signal);
  return account ? requiredAmount(account, "balance_minor") : 0n;
}

/** Follows the balance, for a member that waits for its deposit. */
export const useAvailable = (oid: string, at: AccountAt) =>
  useLoaded((signal) => availableFunds(oid, at, signal), [oid, at.exchange, at.currency], { everyMs: 3000 });

export async function loadFunds(oid: string, signal: AbortSignal) {
  const [accounts, holds, payouts] = await Promise.all([
    ownAccounts(oid, signal),
    relatedTo<Shape<"HoldState">>(`org/${oid}`, ["hold"], signal, { open: true }),
    relatedTo<Shape<"PayoutState">>(`org/${oid}`, ["payout"], signal, { open: true }),
  ]);
  const rows = new Map<string, Funds>();
  const add = ({ exchange, currency }: Omit<Funds, Part>, part: Part, minor: string) => {
    const key = `${currency} ${exchange}`;
    const row = rows.get(key) ?? { exchange, currency, ...empty };
    rows.set(key, { ...row, [part]: row[part] + BigInt(minor) });
  };
  for (const account of accounts) add(account, account.kind, account.fields.balance_minor);
  // A seller can also read its buyers' holds.
  for (const { fields } of holds) if (fields.buyer === oid) add(fields, "held", fields.amount_minor);
  for (const { fields } of payouts) if (fields.payee === oid) add(fields, "transit", fields.amount_minor);
  const funds = [...rows.values()].sort(
    (a, b) => a.currency.localeCompare(b.currency) || Number(b.avail - a.avail),
  );
  return { accounts, funds };
}

export const totalOf = (funds: readonly Funds[], part: Part, currency: string) =>
  funds.reduce((sum, row) => sum + (row.currency === currency ? row[part] : 0n), 0n);
