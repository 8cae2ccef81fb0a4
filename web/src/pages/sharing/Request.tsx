import type { Shape } from "circula";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { Action } from "../../actions/offers.ts";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { FileCheck } from "../../components/FileCheck.tsx";
import { Columns, Disclosure, Section } from "../../components/Layout.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { Timeline, type TimelineEvent } from "../../components/Timeline.tsx";
import { UserText } from "../../components/UserText.tsx";
import { GetData } from "../../delivery/GetData.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { organisationColumn } from "../../ledger/columns.tsx";
import { type HistoryRow, historyOf } from "../../ledger/history.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import type { Duty } from "../../ledger/security/duties.ts";
import { dutyColumns } from "../../ledger/security/duty_columns.tsx";
import { objectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { ThreadPanel } from "../../messages/ThreadPanel.tsx";
import { SubjectProof } from "../../proof/Proof.tsx";
import { loadConditions } from "../../sharing/conditions.ts";
import { requestRows, termsRows } from "../../sharing/rows.tsx";
import { type RequestFields, timeMs } from "../../sharing/stage.ts";
import { words } from "../../sharing/words.ts";
import { RequestStatus } from "./Requests.tsx";

export default membersOnly(Request);

function Request({ path: [id = ""], who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(id, signal), [id]);
  return <Answer of={loaded}>{(value) => <Details {...value} who={who} reload={loaded.again} />}</Answer>;
}

async function load(id: string, signal: AbortSignal) {
  const request = await readSubject<RequestFields>(`share/${encodeURIComponent(id)}`, signal);
  const { duties } = await ask<Shape<"Duties">>(`/v1/duties?of=${request.subject}`, {
    signal,
  });
  const conditions = await loadConditions(request.fields, signal);
  const history = await historyOf<RequestFields>(request.subject, signal);
  return { request, duties, conditions, changes: history?.rows ?? [] };
}

/** The ledger permits at most one of these at a time. */
const nextSteps = ["grant", "complete", "provided", "corrected"] as const;
const otherSteps = ["refuse", "ask", "extend", "correct", "suspend", "resume", "end"] as const;

/** Each change contains the whole request. */
function eventsOf(changes: readonly HistoryRow<RequestFields>[]): TimelineEvent[] {
  const { events } = words();
  return changes.flatMap(({ fields: now, time_ms }, at) => {
    const before: Partial<RequestFields> = changes[at - 1]?.fields ?? {};
    const steps = ["requested", "asked", "completed", "refused", "granted", "provided", "ended"] as const;
    const step = steps.find((one) => timeMs(now[`${one}_at_s`]) !== timeMs(before[`${one}_at_s`]));
    const event = (title: string, detail?: string) => ({
      title,
      at: time_ms,
      detail: detail && <UserText text={detail} />,
    });
    if (step)
      return event(events[step], ["asked", "refused", "ended"].includes(step) ? now.reason : undefined);
    if (now.status === "suspended" && before.status !== "suspended")
      return event(events.suspended, now.reason);
    if (before.status === "suspended" && now.status !== "suspended") return event(events.resumed);
    const { defect, response, corrected_at_s } = now.correction ?? {};
    if (now.corrections !== before.corrections) return event(events.defect, defect);
    return timeMs(corrected_at_s) !== timeMs(before.correction?.corrected_at_s)
      ? event(events.corrected, response)
      : [];
  });
}

type DetailsProps = Awaited<ReturnType<typeof load>> & { who: Who; reload: () => void };

function Details({ request, duties, conditions, changes, who, reload }: DetailsProps) {
  const say = words();
  const { id, fields } = request;
  const { name = "", catalogue = "", provider = "", receiver = "", decided_by } = fields;
  const actions = [...nextSteps, ...otherSteps].map(
    (step, at): Action => ({
      kind: `share ${step}`,
      label: say.actions[step],
      style: at < nextSteps.length ? "primary" : undefined,
    }),
  );
  const events = eventsOf(changes);
  const documents = new Map(
    (["document", "supplement", "basis"] as const).map((field) => [
      fields[field]?.digest ?? "",
      say.documents[field],
    ]),
  );
  const history = (
    <Section title={say.history}>
      <Timeline events={events} />
      <a href={objectAddress(request.subject)}>{say.allRecords}</a>
    </Section>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("sharing")}>{say.request}</a>}
        title={<UserText text={name} />}
        status={<RequestStatus of={request} />}
        actions={<ObjectActions key={request.version} id={id} by={who.oid} main={actions} />}
        proof={<SubjectProof of={request} covers={say.requestCovers} />}
      />
      <Table<Partial<Duty>>
        caption={say.deadlines}
        columns={[...dutyColumns(who.oid), organisationColumn(say.owedBy, ({ owed_by }) => owed_by)]}
        rows={duties}
        empty={say.noDeadlines}
      />
      <Columns side={history}>
        {receiver === who.oid && timeMs(fields.granted_at_s) && <GetData of={request} onOutdated={reload} />}
        <Section title={timeMs(fields.granted_at_s) ? say.grantedTerms : say.request}>
          <Facts
            rows={[
              [say.entry, <TitleName id={catalogue} />],
              [say.provider, <Organisation oid={provider} />],
              [say.receiver, <Organisation oid={receiver} />],
              ...requestRows(fields, conditions),
              [say.decidedBy, decided_by && <Organisation oid={decided_by} />],
            ]}
          />
          <Documents of={[request.subject]} version={request.version} isPart hasCheck />
          <FileCheck
            label={say.checkFile}
            hint={say.checkFileHint}
            matches={documents}
            mismatch={say.fileDiffers}
          />
        </Section>
        {timeMs(fields.granted_at_s) && JSON.stringify(fields.terms) !== JSON.stringify(fields.requested) && (
          <Disclosure title={say.requestedTerms}>
            <Facts rows={termsRows(fields.requested)} />
          </Disclosure>
        )}
        <ThreadPanel id={id} />
      </Columns>
    </>
  );
}
