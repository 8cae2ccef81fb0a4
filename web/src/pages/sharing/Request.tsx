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
import { Problem } from "../../components/Problem.tsx";
import { Table } from "../../components/Table.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import { UserText } from "../../components/UserText.tsx";
import { GetData } from "../../delivery/GetData.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { organisationColumn } from "../../ledger/columns.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import type { Duty } from "../../ledger/security/duties.ts";
import { dutyColumns } from "../../ledger/security/duty_columns.tsx";
import { objectAddress } from "../../ledger/subject_address.ts";
import { stepName, timelineOf } from "../../ledger/timeline.ts";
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
  return { request, duties, conditions, timeline: await timelineOf(request.subject, signal) };
}

/** The ledger permits at most one of these at a time. */
const nextSteps = ["grant", "complete", "provided", "corrected"] as const;
const otherSteps = ["refuse", "ask", "extend", "correct", "suspend", "resume", "end"] as const;

type DetailsProps = Awaited<ReturnType<typeof load>> & { who: Who; reload: () => void };

function Details({ request, duties, conditions, timeline, who, reload }: DetailsProps) {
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
  const events = timeline.steps.map((step) => ({
    title: stepName(step),
    at: step.time_ms,
    detail: step.reason && <UserText text={step.reason} />,
  }));
  const documents = new Map(
    (["document", "supplement", "basis"] as const).map((field) => [
      fields[field]?.digest ?? "",
      say.documents[field],
    ]),
  );
  const history = (
    <Section title={say.history}>
      {timeline.problem ? <Problem problem={timeline.problem} /> : <Timeline events={events} />}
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
