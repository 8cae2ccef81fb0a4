import { hasLateReturns, hasPayoutRequests } from "circula/internal";
import { useState } from "preact/hooks";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import { to } from "../../address.ts";
import { figure, money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { loadTasks } from "../../ledger/deal/next.ts";
import { ledgerTime, relatedPath, relatedTo, rulesInForce } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { listAt, useList } from "../../loaded_list.ts";
import { unsignedPayouts } from "./load.ts";
import { type Payout, PayoutTable } from "./PayoutTable.tsx";
import { words } from "./words.ts";

const BankAccounts = lazy(() => import("./BankAccounts.tsx"));
const PaymentRun = lazy(() => import("./run/PaymentRun.tsx"));

function Payouts({ who }: MemberPageProps) {
  const say = words();
  const isBank = who.kinds.includes("bank");
  const further = [
    isBank && "payout-account confirm",
    who.kinds.includes("exchange") && "payout residual",
  ] as const;
  const loaded = useLoaded(
    (signal) =>
      Promise.all([
        loadTasks({ [isBank ? "for" : "waiting"]: who.oid, kind: "payout" }, signal),
        rulesInForce(signal),
        ledgerTime(signal),
        unsignedPayouts(who.oid, signal),
      ]),
    [who.oid],
  );
  const list = useList(listAt(relatedPath(`org/${who.oid}`, ["payout"]), (payout: Payout) => payout));
  const value = list.value && loaded.value && ([list.value, ...loaded.value] as const);
  return (
    <Answer of={{ ...(list.problem ? list : loaded), value }}>
      {([payouts, pending, rules, nowMs, unsigned]) => (
        <>
          <PageHeader
            title={say.payouts}
            at={String(nowMs)}
            actions={
              isBank ? (
                pending.length > 0 && [
                  <Button href={to("tasks", { action: "pay" })}>{say.confirmAll}</Button>,
                  <Button kind="primary" href={to("payouts", "run")}>
                    {say.paymentRun}
                  </Button>,
                ]
              ) : (
                <Button kind="primary" href={to("payout")}>
                  {say.requestPayout}
                </Button>
              )
            }
          >
            {say.summary}
          </PageHeader>
          {list.more ? <TotalsOnDemand oid={who.oid} /> : payouts.length > 0 && <Totals payouts={payouts} />}
          {unsigned.map(({ request, amount_minor = "0", currency = "" }) => (
            <Banner
              key={request}
              tone="pending"
              title={say.unsigned(money(amount_minor, currency))}
              actions={<Button href={to("inbox", request)}>{say.viewRequest}</Button>}
            />
          ))}
          <PayoutTable
            payouts={payouts}
            more={list.more}
            who={who}
            steps={new Map(pending.map(({ id, tasks }) => [id, tasks[0]]))}
            allowsLateReturn={isBank && hasLateReturns(rules)}
          />
          {!isBank && hasPayoutRequests(rules) && <BankAccounts payee={who.oid} nowMs={nowMs} />}
          <div class="actions">
            <ObjectActions
              by={who.oid}
              main={further.map((kind) => kind && { kind, label: say.forms[kind] })}
            />
          </div>
        </>
      )}
    </Answer>
  );
}

/** Totals need every payout. */
function TotalsOnDemand({ oid }: { oid: string }) {
  const [isWanted, setWanted] = useState(false);
  const loaded = useLoaded(
    async (signal) => (isWanted ? relatedTo<Payout["fields"]>(`org/${oid}`, ["payout"], signal) : undefined),
    [oid, isWanted],
  );
  if (!isWanted)
    return (
      <div class="actions">
        <Button onClick={() => setWanted(true)}>{words().showTotals}</Button>
      </div>
    );
  return (
    <Answer of={loaded} isPart>
      {(payouts) => <Totals payouts={payouts ?? []} />}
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

export default membersOnly((props) =>
  props.path[0] === "run" ? <PaymentRun {...props} /> : <Payouts {...props} />,
);
