import { to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { isSupervisor } from "../../ledger/access.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../oversight/security_words.ts";
import { CompletedDuties, OpenDuties } from "./Duties.tsx";
import { Exports } from "./Exports.tsx";
import { Filings } from "./Filings.tsx";
import { loadSecurity } from "./load.ts";
import { MissingTable } from "./MissingTable.tsx";

const Withdrawal = lazy(() => import("./Withdrawal.tsx"));
const allTabs = ["duties", "overdue", "completed", "missing", "exports", "filings"] as const;

/** Duties, assessments and exports: a member's own, or all within a supervisor's scope. */
export default membersOnly((props) => {
  const [action, asset] = props.path;
  return action === "withdrawal" && asset ? (
    <Withdrawal asset={asset} by={props.who.oid} />
  ) : (
    <Overview {...props} />
  );
});

function Overview({ query, who }: MemberPageProps) {
  const say = words();
  // A supervisor has no filings, and opens an exporter's from its totals.
  const filer = query.get("of") ?? (isSupervisor(who) ? "" : who.oid);
  const tabs = allTabs.filter((one) => one !== "filings" || filer);
  const tab = tabs.find((one) => one === query.get("tab")) ?? "duties";
  const address = (one: typeof tab) => to("security", { tab: one });
  return (
    <Answer of={useLoaded((signal) => loadSecurity(who, signal), [who.oid])}>
      {(loaded) => {
        if (!loaded)
          return (
            <PageHeader
              title={say.pages.security}
              actions={<Button href={to("tasks")}>{say.viewToDo}</Button>}
            >
              {say.needsRules}
            </PageHeader>
          );
        const { terms, nowMs, duties, missing, totals } = loaded;
        const overdue = duties.filter(({ status }) => status === "overdue");
        return (
          <>
            <PageHeader title={say.pages.security} at={String(nowMs)}>
              {isSupervisor(who) ? say.inScope : say.own}
            </PageHeader>
            <Figures>
              <Figure label={say.tabs.duties} value={count(duties.length)} href={address("duties")} />
              <Figure label={say.tabs.overdue} value={count(overdue.length)} href={address("overdue")} />
              <Figure label={say.tabs.missing} value={count(missing.length)} href={address("missing")} />
            </Figures>
            <Tabs label={say.pages.security} of={tabs} current={tab} titles={say.tabs} href={address} />
            {(tab === "duties" || tab === "overdue") && (
              <OpenDuties duties={tab === "duties" ? duties : overdue} who={who} />
            )}
            {tab === "completed" && <CompletedDuties who={who} />}
            {tab === "missing" && (
              <MissingTable rows={missing} reader={who.oid} isRiskRequired={terms.risk_required} />
            )}
            {tab === "exports" && <Exports totals={totals} terms={terms} canFile={!isSupervisor(who)} />}
            {tab === "filings" && <Filings of={filer} isOwn={filer === who.oid} nowMs={nowMs} />}
            <p class="quiet">{say.unverified}</p>
          </>
        );
      }}
    </Answer>
  );
}
