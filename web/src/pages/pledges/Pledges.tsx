import { to } from "../../address.ts";
import { share } from "../../amount.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import {
  amountColumn,
  dayColumn,
  linkedColumn,
  organisationColumn,
  textColumn,
  titleColumn,
} from "../../ledger/columns.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { ledgerTime, relatedTo, rulesInForce } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { memberLinks } from "../../navigation.ts";
import { type PledgeFields, stageOf, stageTones } from "./stage.ts";
import { words } from "./words.ts";

type Row = RelatedSubject<PledgeFields>;

export default membersOnly(Pledges);

/** The pledges of a lender, holder or registrar. */
function Pledges({ who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(who.oid, signal), [who.oid]);
  const say = words();
  const choose = <Button href={to("organisation", who.oid, { tab: "titles" })}>{say.findTitle}</Button>;
  return (
    <>
      <PageHeader title={say.pages.pledges} actions={memberLinks(who).includes("data") && choose}>
        {say.summary}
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

async function load(oid: string, signal: AbortSignal) {
  const [rules, nowMs] = await Promise.all([rulesInForce(signal), ledgerTime(signal)]);
  const isSupported = rules >= 3;
  const all = isSupported ? await relatedTo<PledgeFields>(`org/${oid}`, ["pledge"], signal) : [];
  const open = all
    .filter(({ fields }) => fields.status === "open")
    .sort((a, b) => Number(a.fields.maturity_s) - Number(b.fields.maturity_s));
  return { isSupported, nowMs, open, ended: all.filter(({ fields }) => fields.status !== "open") };
}

function columns(nowMs: number): Column<Row>[] {
  const say = words();
  const stage = ({ fields }: Row) => stageOf(fields, nowMs);
  return [
    linkedColumn<Row>(
      textColumn(say.pledge, ({ fields }) => `${optionLabel("right", fields.right)} · ${share(fields.ppm)}`),
      ({ id }) => to("pledge", id),
    ),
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
