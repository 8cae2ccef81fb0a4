import { FileText, Plus } from "lucide-preact";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Figures } from "../../components/Figure.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { FundsFigures } from "../../funds/FundsFigures.tsx";
import { FirstSteps } from "../../joining/FirstSteps.tsx";
import { useLoaded } from "../../loaded.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { words } from "../../statements/words.ts";
import { ToDo } from "../../tasks/ToDo.tsx";
import { IncomeChart } from "./IncomeChart.tsx";
import { IncomeFigures } from "./IncomeFigures.tsx";
import { loadIncome } from "./load.ts";
import { canSell, NoIncome } from "./NoIncome.tsx";

const RecentDeals = lazy(() => import("../../deals/RecentDeals.tsx"));

export default membersOnly(({ who }) => {
  const say = words();
  const payee = { oid: who.oid, currency: "CNY", query: {} };
  const loaded = useLoaded((signal) => loadIncome(payee, undefined, signal, { withNames: false }), []);
  const { proof, proven } = loaded.value ?? {};
  const isNew = proven?.version === "0";
  const actions = [
    <Button icon={FileText} href={to("statements")}>
      {say.pages.statements}
    </Button>,
    canSell(who) && (
      <Button kind="primary" icon={Plus} href={to("sell")}>
        {say.sell}
      </Button>
    ),
  ];
  return (
    <>
      <PageHeader
        title={<UserText text={who.name} />}
        actions={!isNew && actions}
        at={proven?.timeMs}
        proof={proof && <ProofsNote found={[proof]} wanted={1} covers={say.homeCovers} />}
      />
      <FirstSteps who={who} />
      <Answer of={loaded} isPart>
        {(statement) => {
          if (!proven) return <EmptyState title={say.hidden}>{say.invalidProof}</EmptyState>;
          if (isNew)
            return (
              <RecentDeals oid={who.oid}>
                <NoIncome of={payee} who={who} />
              </RecentDeals>
            );
          return (
            <IncomeFigures of={statement}>
              <FundsFigures oid={who.oid} />
            </IncomeFigures>
          );
        }}
      </Answer>
      <ToDo who={who} />
      {isNew && (
        <Figures>
          <FundsFigures oid={who.oid} />
        </Figures>
      )}
      {!isNew && loaded.value && <IncomeChart of={loaded.value} />}
    </>
  );
});
