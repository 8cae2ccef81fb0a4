import { requiredAmount, type Shape } from "circula";
import { imported } from "../../components/lazy.tsx";
import { ledgerTime, relatedSince, subjectFields } from "../../ledger/queries.ts";
import { dayMs } from "../../time.ts";

export interface PayeeAccount {
  readonly payee: string;
  readonly exchange: string;
  readonly currency: string;
}

export interface PayoutContext {
  readonly availableMinor: bigint;
  /** Registered by the payee and confirmed by the bank. Requires rules 2. */
  readonly bankAccounts: readonly Shape<"PayoutAccount">[];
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

export async function loadPayoutContext(
  { payee, exchange, currency }: PayeeAccount,
  signal: AbortSignal,
): Promise<PayoutContext | "no exchange"> {
  const [organisation, nowMs] = await Promise.all([
    subjectFields<Shape<"OrgState">>(`org/${encodeURIComponent(exchange)}`, signal),
    ledgerTime(signal),
  ]);
  if (!organisation?.kinds.includes("exchange")) return "no exchange";
  const key = `${payee}@${exchange}/${encodeURIComponent(currency)}`;
  const sinceMs = nowMs - dayMs;
  const [available, registered, payouts, unsigned] = await Promise.all([
    subjectFields<Shape<"AccountState">>(`account/avail/${key}`, signal),
    subjectFields<Shape<"PayoutAccountsState">>(`payout_accounts/${key}`, signal),
    relatedSince<Shape<"PayoutState">>(`org/${payee}`, ["payout"], sinceMs, signal),
    unsignedPayouts(payee, signal),
  ]);
  const ordered = payouts
    .map(({ fields }) => fields)
    .filter(({ status, ordered_at_s }) => status !== "returned" && Number(ordered_at_s) * 1000 > sinceMs);
  return {
    availableMinor: available ? requiredAmount(available, "balance_minor") : 0n,
    bankAccounts: registered?.accounts?.filter(({ status }) => status === "confirmed") ?? [],
    recent: [...unsigned, ...ordered].filter((one) => `${one.payee}@${one.exchange}/${one.currency}` === key),
  };
}
