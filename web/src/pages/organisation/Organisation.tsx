import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { Action } from "../../actions/offers.ts";
import { type PageProps, to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { isRegulator, isSupervisor } from "../../ledger/access.ts";
import { ReportTable } from "../../ledger/assessments/ReportTable.tsx";
import { earlierReports, loadAttestations } from "../../ledger/assessments/reports.ts";
import { words as terms } from "../../ledger/assessments/words.ts";
import { historyOf } from "../../ledger/history.ts";
import type { HeldTitle } from "../../ledger/holdings.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { industryName, provinceName, regionName, sectorName } from "../../ledger/places.ts";
import { ledgerTime, readSubject } from "../../ledger/queries.ts";
import { memberStatus, Status } from "../../ledger/Status.tsx";
import { useLoaded } from "../../loaded.ts";
import { roleNames, words } from "../../members/words.ts";
import { usePortal } from "../../portal/client.ts";
import { contactRows } from "../../portal/Operator.tsx";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { withAttestations } from "../../proof/attestations.ts";
import { valueProof } from "../../proof/same.ts";
import { day } from "../../time.ts";
import { loadControls } from "./approvals/load.ts";
import { Agreements, Contracts, Proposals } from "./Dealings.tsx";
import { Holdings } from "./Holdings.tsx";
import { Products } from "./Products.tsx";

const MemberFile = lazy(() => import("./MemberFile.tsx"));
const Approvals = lazy(() => import("./approvals/Approvals.tsx"));

const statusEffects = [103, 106];
const tabs = [
  "products",
  "titles",
  "credentials",
  "contracts",
  "agreements",
  "approvals",
  "proposals",
] as const;

async function loadProfile(oid: string, signal: AbortSignal) {
  const subject = await readSubject<Shape<"OrgState">>(`org/${encodeURIComponent(oid)}`, signal);
  const [history, nowMs] = await Promise.all([
    historyOf<{ reason?: string }>(`org/${oid}`, signal),
    ledgerTime(signal),
  ]);
  return {
    oid,
    subject,
    nowMs,
    admittedMs: (history?.rows[0] ?? subject.last).time_ms,
    statusChange: history?.rows.findLast(({ type }) => statusEffects.includes(type)),
  };
}

type Profile = Awaited<ReturnType<typeof loadProfile>>;

export default function OrganisationPage({ path: [oid = ""], query, who }: PageProps) {
  const profile = useLoaded((signal) => loadProfile(oid, signal), [oid]);
  const say = words();
  if (["E_NOT_FOUND", "E_REQUEST"].includes(profile.problem?.code ?? "")) {
    return (
      <PageHeader title={say.notFound} actions={<Button href={to("find", oid)}>{say.search}</Button>}>
        <UserText text={oid} />
      </PageHeader>
    );
  }
  const tab = tabs.find((name) => name === query.get("tab")) ?? "products";
  return <Answer of={profile}>{(value) => <Content profile={value} tab={tab} who={who} />}</Answer>;
}

function Content({
  profile,
  tab,
  who,
}: {
  profile: Profile;
  tab: (typeof tabs)[number];
  who: Who | undefined;
}) {
  const { oid, subject, nowMs, statusChange } = profile;
  const [shown, setShown] = useState<readonly HeldTitle[]>([]);
  const rights = shown.flatMap((title) => title.rights);
  const { fields } = subject;
  const say = words();
  const controls = useLoaded(
    async (signal) => (tab === "approvals" ? loadControls(oid, nowMs, signal) : undefined),
    [oid, tab],
  );
  const proofs = [subject, ...(controls.value?.toProve ?? []), ...(tab === "titles" ? rights : [])].map(
    valueProof,
  );
  const attested = useLoaded(
    async (signal) => (tab === "credentials" ? loadAttestations(`org/${oid}`, signal) : undefined),
    [oid, tab],
  );
  const canAccredit = isRegulator(who) && who?.oid !== oid && fields.status === "active";
  const status = memberStatus(fields);
  const membership = status.startsWith("suspended") ? "reinstate" : "suspend";
  const actions: (Action | false)[] = [
    (who?.oid === fields.admitted_by || membership === "reinstate") && {
      kind: `org ${membership}`,
      label: say[membership],
    },
    canAccredit &&
      (tab === "credentials" || fields.kinds.includes("assessor")) && {
        kind: "attest credential",
        label: say.accredit,
      },
  ];
  // A founder has no admitting exchange, and can have an account at any.
  const isOwnMember = fields.admitted_by
    ? who?.oid === fields.admitted_by
    : who?.kinds.includes("exchange") && !fields.kinds.includes("exchange");
  const howTo = <Button href={to("assessments", { tab: "assessors" })}>{terms().howTo}</Button>;
  const since = day((statusChange ?? subject.last).time_ms);
  const suspension = fields.suspending_exchange
    ? say.suspendedAt(<Organisation oid={fields.suspending_exchange} />, since)
    : say.suspended(since);
  return (
    <>
      <PageHeader
        context={<a href={to("organisations")}>{say.organisations}</a>}
        title={<UserText text={fields.profile?.name ?? oid} most={80} />}
        status={<Status of={status} />}
        actions={[
          tab === "titles" && (who?.oid === oid || isSupervisor(who)) && (
            <Button href={to("asset-report", { org: oid })}>{say.pages["asset-report"]}</Button>
          ),
          <ObjectActions id={oid} by={who?.oid} main={actions} more={[who?.oid === oid && "org exit"]} />,
        ]}
        proof={
          <AllProofs
            {...withAttestations(
              proofs,
              controls.value ? say.controlsCovered : say.proofCovers,
              attested.value,
            )}
          />
        }
      />
      {status !== "active" && (
        <Banner tone="warning" title={fields.status === "exited" ? say.exited(since) : suspension}>
          {statusChange?.fields.reason && <UserText text={statusChange.fields.reason} />}
        </Banner>
      )}
      <Tabs label={say.sections} of={tabs} current={tab} titles={say.tabs} />
      {tab === "products" && who && isOwnMember && <MemberFile oid={oid} exchange={who.oid} />}
      {tab === "products" && (
        <Products
          oid={oid}
          nowMs={nowMs}
          profile={<About {...profile} hasCodes={isSupervisor(who) || Boolean(isOwnMember)} />}
        />
      )}
      {tab === "titles" && <Holdings oid={oid} nowMs={nowMs} onShown={setShown} />}
      {tab === "credentials" && (
        <Answer of={attested} isPart>
          {(attestations = []) => (
            <ReportTable
              caption={say.credentials}
              rows={[...attestations, ...attestations.flatMap(earlierReports)]}
              nowMs={nowMs}
              omit="object"
              reader={who?.oid}
              empty={<EmptyState title={say.noCredentials} action={howTo} />}
            />
          )}
        </Answer>
      )}
      {tab === "contracts" && <Contracts oid={oid} isSignedIn={who !== undefined} />}
      {tab === "agreements" && <Agreements oid={oid} />}
      {tab === "approvals" && (
        <Answer of={controls} isPart>
          {(value) => <Approvals oid={oid} controls={value ?? null} reader={who?.oid} nowMs={nowMs} />}
        </Answer>
      )}
      {tab === "proposals" && <Proposals oid={oid} />}
    </>
  );
}

function About({ oid, subject, admittedMs, hasCodes }: Profile & { hasCodes: boolean }) {
  const { kinds, profile = {}, admitted_by, suspended_by } = subject.fields;
  const portal = usePortal(oid);
  const say = words();
  return (
    <Section title={say.profile}>
      <Facts
        rows={[
          [say.role, roleNames(kinds)],
          [say.region, (hasCodes ? regionName : provinceName)(profile.region ?? "") || say.nationwide],
          [say.industry, (hasCodes ? industryName : sectorName)(profile.industry ?? "")],
          [say.memberSince, day(admittedMs)],
          [say.admittedBy, admitted_by ? <Organisation oid={admitted_by} /> : say.consortium],
          [say.suspendedBy, suspended_by && <Organisation oid={suspended_by} />],
          [say.parent, profile.parent && <Organisation oid={profile.parent} />],
          [say.code, oid],
          ...(portal?.operator === oid ? contactRows(portal) : []),
        ]}
      />
    </Section>
  );
}
