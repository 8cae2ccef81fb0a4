import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { PriceNotice } from "../../deals/PriceNotice.tsx";
import { attestedId, relatedAttestations, statusOf } from "../../ledger/assessments/reports.ts";
import { words as terms } from "../../ledger/assessments/words.ts";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { Thread } from "../../messages/Thread.tsx";
import { words } from "../../messages/thread_list_words.ts";
import { addressOf, kindOf, partsOf, Subject } from "./Topic.tsx";

/** The assessments of an asset or product. */
const activities = ["compliance", "quality", "conformity", "valuation", "deidentification", "risk"] as const;

interface Props {
  readonly id: string;
  /** Prefills a request for this kind of assessment or, if it is empty, for any. */
  readonly request: string | null;
  readonly reader: string;
}

export function ThreadPage({ id, request, reader }: Props) {
  const say = words();
  const kind = kindOf(id);
  const { object, oid } = partsOf(id);
  const activity = activities.find((one) => one === request);
  const opening = activity ? say.requestOf(terms().kinds[activity]) : say.request;
  return (
    <>
      <PageHeader
        context={<a href={to("messages")}>{words().messages}</a>}
        title={say.kinds[kind]}
        actions={<Button href={addressOf(id)}>{say.open[kind]}</Button>}
      >
        {object ? <Subject id={id} /> : kind === "request" && oid === reader && say.describeNeed}
      </PageHeader>
      <div class="narrow stack">
        {kind === "title" && object && oid === reader && <Attest title={object} assessor={reader} />}
        {kind === "order" && <PriceNotice order={id} reader={reader} />}
        <Thread
          id={id}
          opening={kind === "title" && request !== null ? `${opening} ${say.requestTerms}` : undefined}
        />
      </div>
    </>
  );
}

async function accreditedFor(assessor: string, signal: AbortSignal) {
  const [related, nowMs] = await Promise.all([
    relatedAttestations(`org/${assessor}`, signal),
    ledgerTime(signal),
  ]);
  const credentials = related.filter(
    (one) =>
      one.fields.kind === "credential" && attestedId(one) === assessor && statusOf(one, nowMs) === "valid",
  );
  return activities.filter((activity) =>
    credentials.some(({ fields }) => fields.scope?.activity === activity),
  );
}

/** Links to the attestation forms for the title. Empty for a reader without a credential, such as a registrar. */
function Attest({ title, assessor }: { title: string; assessor: string }) {
  const allowed = useLoaded((signal) => accreditedFor(assessor, signal), [assessor]).value;
  if (!allowed?.length) return null;
  return (
    <Section title={words().attest}>
      <div class="actions">
        {allowed.map((activity) => (
          <Button key={activity} href={to("new", `attest ${activity}`, { "scope.subject": title })}>
            {terms().kinds[activity]}
          </Button>
        ))}
      </div>
    </Section>
  );
}
