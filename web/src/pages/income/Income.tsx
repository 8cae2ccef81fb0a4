import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Figure } from "../../components/Figure.tsx";
import { Columns } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { CurrencyPicker, PeriodPicker } from "../../statements/PeriodPicker.tsx";
import { isPeriod, monthsOf, periodText } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import { Accounts } from "./Accounts.tsx";
import { loadAccounts } from "./accounts.ts";
import { ByMonth, ByType, Ranking } from "./Breakdowns.tsx";
import { Downloads } from "./Downloads.tsx";
import { IncomeChart } from "./IncomeChart.tsx";
import { IncomeFigures } from "./IncomeFigures.tsx";
import { Lines } from "./Lines.tsx";
import { loadIncome, payeeIn, type Statement } from "./load.ts";
import { NoIncome } from "./NoIncome.tsx";
import { ShareChanges } from "./ShareChanges.tsx";
import { distinct, facets, select, selectionIn } from "./selection.ts";
import { Unverified } from "./Unverified.tsx";

const Unsettled = lazy(() => import("./Unsettled.tsx"), { isQuiet: true });

/** "#/income/2026-05": a payee's income in a month, quarter or year. */
export default membersOnly((props) => {
  const payee = payeeIn(props.query, props.who.oid);
  const period = props.path.find(isPeriod);
  const loaded = useLoaded((signal) => loadIncome(payee, period, signal), [payee.oid, payee.currency]);
  return <Answer of={loaded}>{(statement) => <Income {...props} of={statement} />}</Answer>;
});

function Income({ of, who, path, query }: MemberPageProps & { of: Statement }) {
  const say = words();
  const { period, proven } = of;
  const selection = selectionIn(query);
  const views = (["overview", "months", "buyers", "lines", "accounts"] as const).filter(
    (name) => name !== "months" || monthsOf(period).length > 1,
  );
  const requested = Object.keys(selection).length > 0 ? "lines" : (query.get("tab") ?? path[1]);
  const tab = views.find((name) => name === requested) ?? "overview";
  const accounts = useLoaded(
    async (signal) => (tab === "accounts" ? loadAccounts(of, signal) : undefined),
    [tab],
  );
  const proofs = [of.proof, ...(accounts.value?.proofs ?? [])];
  const address = (other: string, changes = {}) => to("income", other, { ...of.query, tab, ...changes });
  const sales = select(of.lines, { cause: "sales" });
  return (
    <>
      <PageHeader
        title={say.pages.income}
        context={of.oid !== who.oid && <Organisation oid={of.oid} />}
        at={proven?.timeMs}
        proof={<ProofsNote found={proofs} wanted={proofs.length} covers={say.covers} />}
        actions={[
          <CurrencyPicker currency={of.currency} href={(currency) => address(period, { currency })} />,
          <PeriodPicker period={period} nowMs={of.nowMs} href={address} />,
          proven?.income && <Downloads of={of} />,
        ]}
      />
      <ShareChanges oid={of.oid} period={period} />
      {!proven && <EmptyState title={say.hidden}>{say.invalidProof}</EmptyState>}
      {proven?.version === "0" && <Unsettled of={of} />}
      {proven?.version === "0" && <NoIncome of={of} who={who} />}
      {proven?.income && (
        <>
          <IncomeFigures of={of}>
            <Figure label={say.sales} value={count(distinct(sales, (line) => line.sale).length)}>
              {say.buyerCount(count(distinct(sales, facets.buyer).length))}
            </Figure>
          </IncomeFigures>
          <Tabs
            label={say.pages.income}
            of={views}
            current={tab}
            titles={say.tabs}
            href={(tab) => address(period, { tab })}
          />
          {tab === "overview" && <Unsettled of={of} />}
          {tab === "overview" && <Overview of={of} />}
          {tab === "months" && <ByMonth of={of} />}
          {tab === "buyers" && <Ranking of={of} by="buyer" />}
          {tab === "lines" && <Lines of={of} path={path} selection={selection} />}
          {tab === "accounts" && (
            <section class="stack">
              <h2>
                <Unverified parts="accounts">{say.tabs.accounts}</Unverified>
              </h2>
              <Answer of={accounts} isPart>
                {(found) => found && <Accounts of={found} statement={of} />}
              </Answer>
            </section>
          )}
        </>
      )}
    </>
  );
}

function Overview({ of }: { of: Statement }) {
  const say = words();
  const others = <Button href={to("statements", of.query)}>{say.allStatements}</Button>;
  if (of.lines.length === 0) return <EmptyState title={say.empty(periodText(of.period))} action={others} />;
  return (
    <>
      <Columns side={<ByType of={of} />}>
        <IncomeChart of={of} />
      </Columns>
      <Ranking of={of} by="product" />
    </>
  );
}
