import { requiredAmount, type Shape } from "circula";
import { hasPayoutRequests } from "circula/internal";
import type { Reported } from "../../components/errors/types.ts";
import { imported } from "../../components/lazy.tsx";
import { anyDocument, type NewRecord } from "../../draft/new_record.ts";
import { homeExchange } from "../../forms/lookup.ts";
import type { AccountAt } from "../../funds/address.ts";
import type { BankAccount } from "../../funds/bank_details.ts";
import { ownAccounts } from "../../funds/load.ts";
import { ledgerTime, relatedSince, rulesInForce, subjectFields } from "../../ledger/queries.ts";
import { dayMs } from "../../time.ts";

export interface PayeeAccount {
  readonly payee: string;
  readonly exchange: string;
  readonly currency: string;
}

export interface PayoutContext {
  readonly availableMinor: bigint;
  /** Undefined under rules 1, which has no registration. */
  readonly registered: readonly BankAccount[] | undefined;
  /** Those that can receive a payout now, the last used one first. */
  readonly usable: readonly BankAccount[];
  /** Why the ledger would refuse even the smallest payout, apart from the balance and the bank accounts. */
  readonly refusal: Reported | undefined;
  /** The requests from this account that await signatures, and those of the last 24 hours unless they were returned. */
  readonly recent: readonly { readonly amount_minor?: string; readonly ordered_at_s: string }[];
}

/** The payee's requests that are not on the ledger yet, because they need another key. */
export async function unsignedPayouts(payee: string, signal: AbortSignal) {
  const { pendingRequests, bodyOf } = await imported(import("../../draft/requests.ts"));
  return (await pendingRequests(payee, signal)).flatMap((request) => {
    const order = bodyOf(request, "Payout")?.order;
    const ordered_at_s = String(request.record.fields.created_at_ms / 1000n);
    return order?.payee === payee ? { ...order, ordered_at_s, request: request.id } : [];
  });
}

/** The payee's home exchange, and wherever it has had a balance. */
export async function loadVenues(payee: string, signal: AbortSignal): Promise<AccountAt[]> {
  const [balances, home] = await Promise.all([ownAccounts(payee, signal), homeExchange(payee)]);
  const all = [...(home ? [{ exchange: home, currency: "CNY" }] : []), ...balances];
  return [
    ...new Map(all.map(({ exchange, currency }) => [exchange + currency, { exchange, currency }])).values(),
  ];
}

/** Dry-runs the smallest payout to each account. Empty during an outage, because the review checks again. */
async function tryPayouts(from: PayeeAccount, accounts: readonly BankAccount[], signal: AbortSignal) {
  const { rehearse } = await imported(import("../../actions/offers.ts"));
  const records = accounts.map(
    ({ account = {} }): NewRecord => ({
      body: "Payout",
      fields: { order: { ...from, amount_minor: "1", account } },
    }),
  );
  return (await rehearse(from.payee, records, signal).catch(() => undefined))?.forecast ?? [];
}

export async function loadPayoutContext(
  { payee, exchange, currency }: PayeeAccount,
  signal: AbortSignal,
): Promise<PayoutContext | "no exchange"> {
  const [organisation, nowMs, rules] = await Promise.all([
    subjectFields<Shape<"OrgState">>(`org/${encodeURIComponent(exchange)}`, signal),
    ledgerTime(signal),
    rulesInForce(signal),
  ]);
  if (!organisation?.kinds.includes("exchange")) return "no exchange";
  const key = `${payee}@${exchange}/${encodeURIComponent(currency)}`;
  const sinceMs = nowMs - dayMs;
  const [available, state, payouts, unsigned] = await Promise.all([
    subjectFields<Shape<"AccountState">>(`account/avail/${key}`, signal),
    subjectFields<Shape<"PayoutAccountsState">>(`payout_accounts/${key}`, signal),
    relatedSince<Shape<"PayoutState">>(`org/${payee}`, ["payout"], sinceMs, signal),
    unsignedPayouts(payee, signal),
  ]);
  const ordered = payouts
    .map(({ fields }) => fields)
    .filter(({ status, ordered_at_s }) => status !== "returned" && Number(ordered_at_s) * 1000 > sinceMs);
  const confirmed = state?.accounts?.filter(({ status }) => status === "confirmed") ?? [];
  const from = { payee, exchange, currency };
  const outcomes = confirmed.length > 0 ? await tryPayouts(from, confirmed, signal) : [];
  // An outage extends the wait, which only a dry run shows.
  const isUsable = ({ counts_from_s }: BankAccount, at: number) =>
    outcomes[at] ? outcomes[at].code !== "E_TOO_SOON" : Number(counts_from_s) * 1000 <= nowMs;
  const first = confirmed.findIndex(isUsable);
  // The rules check the bank account first, so a waiting one would hide a freeze or a debt.
  const [outcome] =
    first < 0 ? await tryPayouts(from, [{ account: anyDocument }], signal) : [outcomes[first]];
  const { code = "E_OK" } = outcome ?? {};
  const isRefused =
    first < 0 ? ["E_FROZEN", "E_CLAWBACK"].includes(code) : !["E_OK", "E_FUNDS"].includes(code);
  const lastDigest = payouts.find(({ fields }) => fields.payee === payee)?.fields.account?.digest;
  const wasLast = ({ account }: BankAccount) => Number(account?.digest === lastDigest);
  return {
    availableMinor: available ? requiredAmount(available, "balance_minor") : 0n,
    registered: hasPayoutRequests(rules) ? (state?.accounts ?? []) : undefined,
    usable: confirmed.filter(isUsable).sort((a, b) => wasLast(b) - wasLast(a)),
    refusal: isRefused ? outcome : undefined,
    recent: [...unsigned, ...ordered].filter((one) => `${one.payee}@${one.exchange}/${one.currency}` === key),
  };
}
