import { hasPledges } from "circula/internal";
import { to } from "../../address.ts";
import type { RelatedSubject, Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { amountColumn, dayColumn, organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import type { PledgedShare } from "../../ledger/pledged.ts";
import {
  ledgerTime,
  listedFor,
  publicSubjects,
  rulesInForce,
  subjectsWithIds,
} from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { memberLinks } from "../../navigation.ts";
import { pledgeColumn } from "../../titles/pledge_column.ts";
import { words } from "../../titles/pledge_words.ts";
import { type PledgeFields, stageOf, stageTones } from "./stage.ts";

type Row = RelatedSubject<PledgeFields>;

export default membersOnly(Pledges);

/** The pledges of a lender, holder or registrar, or those that a regulator supervises. */
function Pledges({ who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(who, signal), [who.oid]);
  const say = words();
  const choose = <Button href={to("organisation", who.oid, { tab: "titles" })}>{say.findTitle}</Button>;
  return (
    <>
      <PageHeader title={say.pages.pledges} actions={memberLinks(who).includes("data") && choose}>
        {say.scopes[who.reads === "all" || who.reads === "supervised" ? who.reads : "own"]} {say.summary}
      </PageHeader>
      <Answer of={loaded} isPart>
        {({ isSupported, open, ended, nowMs }) => (
          <>
            <Table
              caption={say.openPledges}
              columns={columns(nowMs)}
              rows={open}
              file="open-pledges"
              empty={
                <EmptyState title={say.none} action={<Button href={to("titles")}>{say.findTitle}</Button>}>
                  {isSupported ? say.howToOpen : say.needsUpgrade}
                </EmptyState>
              }
            />
            {ended.length > 0 && (
              <Table caption={say.endedPledges} columns={columns(nowMs)} rows={ended} file="ended-pledges" />
            )}
          </>
        )}
      </Answer>
    </>
  );
}

async function load(who: Who, signal: AbortSignal) {
  const [rules, nowMs] = await Promise.all([rulesInForce(signal), ledgerTime(signal)]);
  const isSupported = hasPledges(rules);
  const all = isSupported ? await pledgesFor(who, signal) : [];
  const open = all
    .filter(({ fields }) => fields.status === "open")
    .sort((a, b) => Number(a.fields.maturity_s) - Number(b.fields.maturity_s));
  return { isSupported, nowMs, open, ended: all.filter(({ fields }) => fields.status !== "open") };
}

/** A regional or sector regulator cannot list private subjects, but finds the active pledges in the public lists. */
async function pledgesFor(who: Who, signal: AbortSignal): Promise<readonly Row[]> {
  if (who.reads !== "supervised") return listedFor(who, "pledge", signal);
  const lists = await publicSubjects<{ pledges: PledgedShare[] }>("pledged/", signal);
  const ids = lists.flatMap(({ fields }) => fields.pledges.map(({ pledge }) => pledge));
  return subjectsWithIds("pledge", ids, signal);
}

function columns(nowMs: number): Column<Row>[] {
  const say = words();
  const stage = ({ fields }: Row) => stageOf(fields, nowMs);
  return [
    pledgeColumn(({ id, fields }) => ({ ...fields, pledge: id })),
    titleColumn(say.data, ({ fields }) => fields.subject),
    organisationColumn(say.holder, ({ fields }) => fields.holder),
    organisationColumn(say.lender, ({ fields }) => fields.lender),
    amountColumn(say.debt, ({ fields }) => fields.secured_minor),
    dayColumn(say.due, ({ fields }) => `${fields.maturity_s}000`),
    {
      title: say.status,
      show: (row) => <Badge tone={stageTones[stage(row)]}>{say.stages[stage(row)]}</Badge>,
      csv: (row) => say.stages[stage(row)],
    },
  ];
}
