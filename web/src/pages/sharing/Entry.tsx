import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { Action } from "../../actions/offers.ts";
import { type PageProps, to } from "../../address.ts";
import type { Subject, Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { readSubject, subjectFields } from "../../ledger/queries.ts";
import { awaitsReview, contentOf, type EntryFields, EntryStatus } from "../../ledger/sharing/entry.tsx";
import { objectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { Enquiry } from "../../messages/Enquiry.tsx";
import { SubjectProof } from "../../proof/Proof.tsx";
import { contentRows, revisionRows } from "../../sharing/rows.tsx";
import { timeMs } from "../../sharing/stage.ts";
import { words } from "../../sharing/words.ts";
import { day, lastValid } from "../../time.ts";
import { Requests } from "./Requests.tsx";

const EntryForm = lazy(() => import("./EntryForm.tsx"));

/** "#/entry/ID", and its forms at "#/entry/ID/OPERATION". */
export default function Entry({ path: [id = "", operation], who }: PageProps) {
  const loaded = useLoaded((signal) => load(id, who, signal), [id, who?.oid]);
  return <Answer of={loaded}>{(value) => <Details {...value} who={who} operation={operation} />}</Answer>;
}

async function load(id: string, who: Who | undefined, signal: AbortSignal) {
  const [entry, credential] = await Promise.all([
    readSubject<EntryFields>(`catalogue/${encodeURIComponent(id)}`, signal),
    who && subjectFields(`attestation/${who.oid}/credential/department`, signal),
  ]);
  return { entry, isDepartment: Boolean(credential) };
}

type Props = Awaited<ReturnType<typeof load>> & {
  readonly who: Who | undefined;
  readonly operation: string | undefined;
};

const isShareable = ({ status, content }: EntryFields) =>
  status === "published" && (content?.attribute === "conditional" || content?.attribute === "unconditional");

function operationsFor({ entry: { fields }, who, isDepartment }: Props) {
  const isOwn = who?.oid === fields.provider;
  const reviews = !isOwn && isRegulator(who) && awaitsReview(fields);
  const offered = {
    publish: reviews,
    return: reviews,
    request: !isOwn && isDepartment && isShareable(fields),
    change: isOwn,
    retire: isOwn && fields.status !== "retired",
  };
  return (Object.keys(offered) as (keyof typeof offered)[]).filter((name) => offered[name]);
}

function Details(props: Props) {
  const { entry, who, isDepartment } = props;
  const { id, fields, subject } = entry;
  const { review, provider = "" } = fields;
  const say = words();
  const operations = operationsFor(props);
  const operation = operations.find((name) => name === props.operation);
  const actions = operations.map(
    (name, index): Action => ({
      kind: name === "request" ? "share request" : `catalogue ${name}`,
      label: say.actions[name],
      style: index === 0 ? "primary" : undefined,
      href: to("entry", id, name),
      sample: name === "publish" || name === "return" ? { [`${name}.revision`]: fields.revision ?? 0 } : {},
    }),
  );
  const description = (
    <>
      {(awaitsReview(fields) || review?.reason) && (
        <Section title={say.proposed}>
          <Facts rows={revisionRows(fields)} />
        </Section>
      )}
      {fields.content?.code && (
        <Section title={say.description}>
          <Facts rows={contentRows(fields.content)} />
          {!isDepartment && isShareable(fields) && <p class="quiet">{say.howToRequest}</p>}
        </Section>
      )}
    </>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("catalogue", { tab: "entries" })}>{say.entry}</a>}
        title={<UserText text={contentOf(fields).name || id} />}
        status={<EntryStatus of={fields} />}
        actions={!operation && <ObjectActions id={id} by={who?.oid} main={actions} />}
        proof={<SubjectProof of={entry} covers={say.covers} />}
      >
        <Organisation oid={provider} />
      </PageHeader>
      {operation && who ? (
        <EntryForm entry={entry} operation={operation} by={who.oid} />
      ) : (
        <>
          {awaitsReview(fields) && (
            <Banner tone="pending" title={say.reviewDue(lastValid(review?.due_s ?? "0"))}>
              <Organisation oid={review?.regulator ?? ""} />
            </Banner>
          )}
          <Columns side={<Publication of={entry} />}>
            {description}
            <Enquiry about={id} reader={who?.oid} recipients={[provider]} title={say.enquire} />
          </Columns>
          {who && <Requests of={subject} />}
        </>
      )}
    </>
  );
}

function Publication({ of: { subject, fields } }: { of: Subject<EntryFields> }) {
  const say = words();
  const { published_at_s, updated_at_s, review } = fields;
  const date = (seconds: string | undefined) => timeMs(seconds) && day(`${seconds}000`);
  return (
    <Section title={say.publication}>
      <Facts
        rows={[
          [say.published, date(published_at_s)],
          [say.lastChanged, updated_at_s !== published_at_s && date(updated_at_s)],
          [say.submitted, date(review?.submitted_at_s)],
          [say.reviewedBy, review?.reviewed_by && <Organisation oid={review.reviewed_by} />],
        ]}
      />
      <a href={objectAddress(subject)}>{say.allRecords}</a>
    </Section>
  );
}
