import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button, PrintButton } from "../../components/Button.tsx";
import { FilterBar } from "../../components/FilterBar.tsx";
import { Columns } from "../../components/Layout.tsx";
import { lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { loadAttestations } from "../../ledger/assessments/reports.ts";
import { pledgesAt } from "../../ledger/pledged.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { titleDocuments } from "../../ledger/title_documents.ts";
import { useLoaded } from "../../loaded.ts";
import { ThreadPanel } from "../../messages/ThreadPanel.tsx";
import { AllProofs } from "../../proof/AllProofs.tsx";
import { withAttestations } from "../../proof/attestations.ts";
import { isoDay } from "../../time.ts";
import { Actions } from "./Actions.tsx";
import { Changes } from "./Changes.tsx";
import { Charges } from "./Charges.tsx";
import { DateField } from "./DateField.tsx";
import { endOfDay } from "./day.ts";
import { ExtractButton } from "./ExtractButton.tsx";
import { Holders } from "./Holders.tsx";
import { Lineage } from "./Lineage.tsx";
import { Listings } from "./Listings.tsx";
import { CertificateCard, Property } from "./Particulars.tsx";
import { titleProofs } from "./proofs.ts";
import type { Register } from "./register.ts";
import { isDerived, readRegister, titleName } from "./register.ts";
import { SameData } from "./SameData.tsx";
import { standingAt } from "./standing.ts";
import { TitleBadges } from "./TitleBadges.tsx";
import { words } from "./words.ts";

const Assessments = lazy(() => import("./Assessments.tsx"));
const tabs = ["entry", "assessments", "history", "lineage"] as const;
const PersonalData = lazy(() => import("./PersonalData.tsx"));

/** The register's entry for an asset or product, today or at the end of the day in `?at=`. */
export default function Title({ path: [id = ""], query, who }: PageProps) {
  const register = useLoaded((signal) => readRegister(id, signal), [id]);
  const say = words();
  if (["E_NOT_FOUND", "E_REQUEST"].includes(register.problem?.code ?? "")) {
    return (
      <PageHeader title={say.unknown} actions={<Button href={to("titles")}>{say.browse}</Button>}>
        <UserText text={id} />
      </PageHeader>
    );
  }
  return <Answer of={register}>{(value) => <Entry register={value} query={query} who={who} />}</Answer>;
}

function Entry({ register, query, who }: Pick<PageProps, "query" | "who"> & { register: Register }) {
  const say = words();
  const { id, registered, inherited, nowMs } = register;
  const { registrar } = registered.fields;
  const date = query.get("at") ?? isoDay(nowMs);
  const dateMs = endOfDay(date, nowMs);
  const ms = dateMs ?? nowMs;
  const isToday = ms === nowMs;
  const standing = standingAt(register, ms);
  const pledges = pledgesAt(register.pledges, isToday ? undefined : ms);
  const tab = tabs.find((one) => one === query.get("tab")) ?? "entry";
  const address = (at: string) => to("title", id, { ...Object.fromEntries(query), at });
  const assessed = useLoaded(
    async (signal) =>
      tab === "assessments" ? loadAttestations(`${registered.kind}/${id}`, signal) : undefined,
    [id, tab],
  );

  const actions = (
    <>
      <PrintButton />
      {register.rights.length > 0 && (
        <>
          <ExtractButton
            kind="primary"
            id={id}
            certificate={registered.fields.certificate}
            date={date}
            disabled={dateMs === undefined}
          />
          <p class="actions-note quiet">{say.extractHint}</p>
        </>
      )}
    </>
  );
  const side = (
    <>
      <CertificateCard register={register} standing={standing} />
      {isToday && registered.kind === "product" && <Listings id={id} />}
    </>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("titles")}>{say.register}</a>}
        title={<UserText text={titleName(register)} />}
        status={
          <TitleBadges
            isPledged={pledges.length > 0}
            standing={standing}
            inherited={isToday ? inherited : undefined}
          />
        }
        actions={actions}
        proof={
          <AllProofs
            {...withAttestations(
              titleProofs(register, isToday ? undefined : date),
              say.covers,
              assessed.value,
            )}
          />
        }
        at={String(ms)}
      />
      {inherited && <RestrictionNotice of={inherited} />}
      <div class="spread">
        <FilterBar>
          <DateField value={date} nowMs={nowMs} onChange={(at) => at && location.replace(address(at))} />
          {dateMs !== nowMs && <Button href={to("title", id, { tab })}>{say.today}</Button>}
        </FilterBar>
        {who && <Actions register={register} standing={standingAt(register, nowMs)} who={who} />}
      </div>
      <Tabs label={say.sections} of={tabs} current={tab} titles={say.tabs} />
      {tab === "entry" && (
        <Columns side={side}>
          <Property register={register} />
          <Holders id={id} standing={standing} names={register.names} />
          <Charges
            entries={standing.entries}
            recalls={register.recalls}
            pledges={pledges}
            inherited={isToday ? inherited : undefined}
            reader={isToday ? who : undefined}
          />
          {isDerived(registered) && !isToday && <p class="quiet">{say.inheritedUnknown}</p>}
          {isToday && register.protection && (
            <PersonalData register={register} standing={standing} who={who} />
          )}
          <Documents
            of={[
              ...titleDocuments(id, registered.fields.versions),
              ...(register.certificate ? [register.certificate.subject] : []),
            ]}
          />
          {who && registrar && <ThreadPanel id={`${id}.${registrar}`} title={say.registrarMessages} />}
          <SameData register={register} />
        </Columns>
      )}
      {tab === "assessments" && (
        <Answer of={assessed} isPart>
          {(attestations = []) => <Assessments {...{ register, attestations, isToday }} reader={who?.oid} />}
        </Answer>
      )}
      {tab === "history" && <Changes register={register} ms={ms} isSignedIn={who !== undefined} />}
      {tab === "lineage" && <Lineage register={register} />}
    </>
  );
}
