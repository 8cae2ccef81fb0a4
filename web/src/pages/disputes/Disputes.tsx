import { hasDisputes } from "circula/internal";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Stage, stageOf } from "../../disputes/dispute.tsx";
import { words } from "../../disputes/words.ts";
import {
  amountColumn,
  dayColumn,
  linkedColumn,
  organisationColumn,
  textColumn,
  titleColumn,
} from "../../ledger/columns.tsx";
import type { Dispute, DisputeFields } from "../../ledger/deal/disputed.ts";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { ledgerTime, listedFor, rulesInForce } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";

export default membersOnly(Disputes);

/** The disputes of a forum, a side or an exchange. A national regulator sees all. */
function Disputes({ who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(who, signal), [who.oid]);
  const say = words();
  return (
    <>
      <PageHeader title={say.pages.disputes}>{say.summary}</PageHeader>
      <Answer of={loaded} isPart>
        {({ isSupported, open, ended, nowMs }) => (
          <>
            <Table
              caption={say.openDisputes}
              columns={columns(nowMs, true)}
              rows={open}
              file="open-disputes"
              empty={
                <EmptyState
                  title={who.reads === "all" ? say.noneAtAll : say.none}
                  action={<Button href={to("tasks")}>{say.viewTasks}</Button>}
                >
                  {isSupported ? say.howToOpen : say.needsUpgrade}
                </EmptyState>
              }
            />
            {ended.length > 0 && (
              <Table
                caption={say.endedDisputes}
                columns={columns(nowMs, false)}
                rows={ended}
                file="ended-disputes"
              />
            )}
          </>
        )}
      </Answer>
    </>
  );
}

async function load(who: Who, signal: AbortSignal) {
  const [rules, nowMs] = await Promise.all([rulesInForce(signal), ledgerTime(signal)]);
  const isSupported = hasDisputes(rules);
  const all = isSupported ? await listedFor<DisputeFields>(who, "dispute", signal) : [];
  const open = all
    .filter(({ fields }) => fields.status === "open")
    .sort((a, b) => Number(a.fields.rule_by_s) - Number(b.fields.rule_by_s));
  const ended = all.filter(({ fields }) => fields.status !== "open");
  return { isSupported, nowMs, open, ended };
}

function columns(nowMs: number, isOpen: boolean): Column<Dispute>[] {
  const say = words();
  return [
    linkedColumn<Dispute>(
      textColumn(say.dispute, ({ fields }) =>
        fields.claimant ? optionLabel("ground", fields.ground) : say.stages.agreed,
      ),
      ({ fields }) => to("deal", fields.contract),
    ),
    titleColumn(words().product, ({ fields }) => fields.product),
    organisationColumn(words().buyer, ({ fields }) => fields.buyer),
    organisationColumn(words().seller, ({ fields }) => fields.seller),
    amountColumn(say.amount, ({ fields }) => fields.amount_minor),
    isOpen
      ? dayColumn(say.ruleBy, ({ fields }) => Number(fields.rule_by_s) * 1000 - 1)
      : dayColumn(say.endedOn, ({ fields }) => `${fields.ended_at_s}000`),
    {
      title: words().status,
      show: ({ fields }) => <Stage of={fields} nowMs={nowMs} />,
      csv: ({ fields }) => say.stages[stageOf(fields, nowMs)],
    },
  ];
}
