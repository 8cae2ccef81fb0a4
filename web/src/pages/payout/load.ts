import { requiredAmount, type Shape } from "circula";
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
  /** The payee's requests from this account in the last 24 hours. */
  readonly recent: readonly Shape<"PayoutState">[];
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
  const [available, registered, payouts] = await Promise.all([
    subjectFields<Shape<"AccountState">>(`account/avail/${key}`, signal),
    subjectFields<Shape<"PayoutAccountsState">>(`payout_accounts/${key}`, signal),
    relatedSince<Shape<"PayoutState">>(`org/${payee}`, ["payout"], sinceMs, signal),
  ]);
  const isRecent = (payout: Shape<"PayoutState">) =>
    `${payout.payee}@${payout.exchange}/${payout.currency}` === key &&
    Number(payout.ordered_at_s) * 1000 > sinceMs;
  return {
    availableMinor: available ? requiredAmount(available, "balance_minor") : 0n,
    bankAccounts: registered?.accounts?.filter(({ status }) => status === "confirmed") ?? [],
    recent: payouts.map(({ fields }) => fields).filter(isRecent),
  };
}
