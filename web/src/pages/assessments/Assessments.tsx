// The assessor's home page, which also lists a client's assessments and the accredited assessors.
import { hasAttestations } from "circula/internal";
import { type PageProps, to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { ReportTable } from "../../ledger/assessments/ReportTable.tsx";
import {
  accreditsAssessor,
  attestedId,
  relatedAttestations,
  statusOf,
} from "../../ledger/assessments/reports.ts";
import { words as terms } from "../../ledger/assessments/words.ts";
import { useLoaded } from "../../loaded.ts";
import { ToDo } from "../../tasks/ToDo.tsx";
import { Assessors } from "./Assessors.tsx";
import { words } from "./words.ts";

const assessorKinds = [
  "quality",
  "compliance",
  "conformity",
  "valuation",
  "deidentification",
  "risk",
  "yearly_risk",
] as const;

async function load(oid: string, signal: AbortSignal) {
  const [status, related] = await Promise.all([
    ask<Status>("/v1/status", { signal }),
    oid ? relatedAttestations(`org/${oid}`, signal) : [],
  ]);
  const assessments = related.filter(
    ({ fields }) =>
      assessorKinds.some((kind) => kind === fields.kind) && !fields.clients?.includes(fields.issuer ?? ""),
  );
  return {
    oid,
    isAvailable: hasAttestations(status.rules.in_force),
    nowMs: Number(status.ledger_time_ms),
    credentials: related.filter((one) => accreditsAssessor(one) && attestedId(one) === oid),
    issued: assessments.filter(({ fields }) => fields.issuer === oid),
    received: assessments.filter(({ fields }) => fields.clients?.includes(oid)),
  };
}

type Overview = Awaited<ReturnType<typeof load>>;

export default function Assessments({ query, who }: PageProps) {
  const loaded = useLoaded((signal) => load(who?.oid ?? "", signal), [who?.oid]);
  const say = words();
  return (
    <>
      <PageHeader title={say.pages.assessments} proof={<Badge>{say.unverified}</Badge>} />
      <Answer of={loaded} isPart>
        {(overview) =>
          overview.isAvailable ? (
            <Sections {...{ overview, query, who }} />
          ) : (
            <Banner tone="info">{say.unavailable}</Banner>
          )
        }
      </Answer>
    </>
  );
}

function Sections({ overview, query, who }: Pick<PageProps, "query" | "who"> & { overview: Overview }) {
  const say = words();
  const { credentials, received, nowMs } = overview;
  const isShown = {
    issued: who?.kinds.includes("assessor") || credentials.length > 0,
    received: who,
    assessors: true,
  };
  const tabs = (["issued", "received", "assessors"] as const).filter((name) => isShown[name]);
  const tab = tabs.find((name) => name === query.get("tab")) ?? tabs[0];
  const address = (tab: string) => to("assessments", { tab });
  const howTo = <Button href={address("assessors")}>{terms().howTo}</Button>;
  return (
    <>
      {who && <Tabs label={say.pages.assessments} of={tabs} current={tab} titles={say.tabs} href={address} />}
      {tab === "issued" && who && <ToDo who={who} />}
      {tab === "issued" && <Issued {...overview} />}
      {tab === "received" && (
        <ReportTable
          caption={say.received}
          rows={received}
          nowMs={nowMs}
          empty={<EmptyState title={say.noneReceived} action={howTo} />}
        />
      )}
      {tab === "assessors" && (
        <Assessors activity={query.get("for")} title={query.get("title")} reader={who?.oid} />
      )}
    </>
  );
}

function Issued({ oid, credentials, issued, nowMs }: Overview) {
  const say = words();
  const allowed = assessorKinds.filter((kind) =>
    credentials.some(
      (one) => statusOf(one, nowMs) === "valid" && one.fields.scope?.activity === kind.replace("yearly_", ""),
    ),
  );
  return (
    <>
      {allowed.length > 0 ? (
        <Section title={say.create}>
          <div class="actions">
            {allowed.map((kind) => (
              <Button key={kind} href={to("new", `attest ${kind.replace("_", "-")}`)}>
                {terms().kinds[kind]}
              </Button>
            ))}
          </div>
          <p class="quiet">{say.createHint}</p>
        </Section>
      ) : (
        <Banner
          tone="warning"
          title={say.noCredential}
          actions={<Button href={to("organisation", oid)}>{say.organisation}</Button>}
        >
          {say.askRegulator}
        </Banner>
      )}
      <ReportTable
        caption={say.issued}
        rows={issued}
        nowMs={nowMs}
        omit="issuer"
        reader={oid}
        empty={say.noneIssued}
      />
      <ReportTable caption={say.credentials} rows={credentials} nowMs={nowMs} omit="object" />
    </>
  );
}
