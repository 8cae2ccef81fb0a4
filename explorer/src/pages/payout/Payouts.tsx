import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Status, Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Disclosure } from "../../components/Layout.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { loadTasks } from "../../ledger/deal/next.ts";
import { relatedTo } from "../../ledger/related.ts";
import { useLoaded } from "../../loaded.ts";
import { type Payout, PayoutTable } from "./PayoutTable.tsx";
import { words } from "./words.ts";

function Payouts({ who }: MemberPageProps) {
  const say = words();
  const isBank = who.kinds.includes("bank");
  const loaded = useLoaded(
    (signal) =>
      Promise.all([
        relatedTo<Payout["fields"]>(`org/${who.oid}`, ["payout"], signal),
        isBank ? loadTasks({ for: who.oid, kind: "payout" }, signal) : [],
        ask<Status>("/v1/status", { signal }),
      ]),
    [who.oid],
  );
  return (
    <Answer of={loaded}>
      {([payouts, pending, { rules, ledger_time_ms }]) => (
        <>
          <PageHeader
            title={say.payouts}
            at={ledger_time_ms}
            actions={
              isBank ? (
                pending.length > 0 && (
                  <Button kind="primary" href={to("tasks", { action: "pay" })}>
                    {say.confirmAll}
                  </Button>
                )
              ) : (
                <Button kind="primary" href={to("payout")}>
                  {say.request}
                </Button>
              )
            }
          >
            {say.summary}
          </PageHeader>
          {payouts.length > 0 && <Totals payouts={payouts} />}
          <PayoutTable
            payouts={payouts}
            who={who}
            actions={new Map(pending.map(({ id, tasks }) => [id, tasks[0]?.action]))}
            allowsLateReturn={isBank && rules.in_force >= 3}
          />
          {rules.in_force >= 2 && <MoreActions who={who} rules={rules.in_force} />}
        </>
      )}
    </Answer>
  );
}

function Totals({ payouts }: { payouts: readonly Payout[] }) {
  const say = words();
  const total = (currency: string, status: keyof typeof say.totals) => {
    const matching = payouts.filter(({ fields }) => fields.currency === currency && fields.status === status);
    const sum = matching.reduce((sum, { fields }) => sum + BigInt(fields.amount_minor), 0n);
    return (
      <Figure label={say.totals[status]} value={figure(sum, currency)} unit={currency}>
        {say.count(matching.length)}
      </Figure>
    );
  };
  const currencies = [...new Set(payouts.map(({ fields }) => fields.currency))];
  return (
    <Figures>
      {currencies.flatMap((currency) => [
        total(currency, "ordered"),
        total(currency, "paid"),
        total(currency, "returned"),
      ])}
    </Figures>
  );
}

function MoreActions({ who: { kinds }, rules }: { who: Who; rules: number }) {
  const say = words();
  const isBank = kinds.includes("bank");
  const form = (kind: keyof typeof say.forms) => <Button href={to("new", kind)}>{say.forms[kind]}</Button>;
  return (
    <Disclosure title={say.more}>
      <div class="actions">
        {form(isBank ? "payout-account confirm" : "payout-account register")}
        {rules >= 3 && !isBank && form("payout repay")}
        {rules >= 3 && kinds.includes("exchange") && form("payout residual")}
      </div>
    </Disclosure>
  );
}

export default membersOnly(Payouts);
