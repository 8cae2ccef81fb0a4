import { requiredAmount, type Shape } from "circula";
import { ledgerTime, relatedTo, subjectFields } from "../../ledger/queries.ts";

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
  const organisation = await subjectFields<Shape<"OrgState">>(`org/${encodeURIComponent(exchange)}`, signal);
  if (!organisation?.kinds.includes("exchange")) return "no exchange";
  const key = `${payee}@${exchange}/${encodeURIComponent(currency)}`;
  const [nowMs, available, registered, payouts] = await Promise.all([
    ledgerTime(signal),
    subjectFields<Shape<"AccountState">>(`account/avail/${key}`, signal),
    subjectFields<Shape<"PayoutAccountsState">>(`payout_accounts/${key}`, signal),
    relatedTo<Shape<"PayoutState">>(`org/${payee}`, ["payout"], signal),
  ]);
  const isRecent = (payout: Shape<"PayoutState">) =>
    `${payout.payee}@${payout.exchange}/${payout.currency}` === key &&
    Number(payout.ordered_at_s) > nowMs / 1000 - 86_400;
  return {
    availableMinor: available ? requiredAmount(available, "balance_minor") : 0n,
    bankAccounts: registered?.accounts?.filter(({ status }) => status === "confirmed") ?? [],
    recent: payouts.map(({ fields }) => fields).filter(isRecent),
  };
}
