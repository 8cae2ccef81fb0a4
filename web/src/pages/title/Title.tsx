import { isFreeze } from "circula/internal";
import type { ComponentChildren } from "preact";
import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { ApiProblem, invalidProof } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button, PrintButton } from "../../components/Button.tsx";
import { FilterBar } from "../../components/FilterBar.tsx";
import { Columns } from "../../components/Layout.tsx";
import { imported, lazy } from "../../components/lazy.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Documents } from "../../documents/Documents.tsx";
import { loadAttestations } from "../../ledger/assessments/reports.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { titleDocuments } from "../../ledger/title_documents.ts";
import { useLoaded } from "../../loaded.ts";
import { ThreadPanel } from "../../messages/ThreadPanel.tsx";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { withAttestations } from "../../proof/attestations.ts";
import { valueProof } from "../../proof/same.ts";
import { useProofs } from "../../proof/use_proofs.ts";
import { isoDay } from "../../time.ts";
import { DateField } from "../../titles/DateField.tsx";
import { endOfDay } from "../../titles/day.ts";
import { ExtractButton } from "../../titles/ExtractButton.tsx";
import { Holders } from "../../titles/Holders.tsx";
import type { Register } from "../../titles/register.ts";
import { readRegister } from "../../titles/register.ts";
import type { LoadedStory } from "../../titles/story.ts";
import { TitleBadges } from "../../titles/TitleBadges.tsx";
import { words } from "../../titles/words.ts";
import { Actions } from "./Actions.tsx";
import { Charges } from "./Charges.tsx";
import { InheritedFreezes } from "./InheritedFreezes.tsx";
import { Lineage } from "./Lineage.tsx";
import { Listings } from "./Listings.tsx";
import { CertificateCard, Property } from "./Particulars.tsx";
import { SameData } from "./SameData.tsx";
import "./title.css";

const Assessments = lazy(() => import("./Assessments.tsx"));
const Changes = lazy(() => import("./Changes.tsx"));
const tabs = ["entry", "assessments", "history", "lineage"] as const;
const PersonalData = lazy(() => import("./PersonalData.tsx"));
const UnexecutedSeizures = lazy(() => import("./UnexecutedSeizures.tsx"));

/** The register's entry for an asset or product, today or at the end of the day in `?at=`. */
export default function Title({ path: [id = ""], query, who }: PageProps) {
  const register = useLoaded((signal) => readRegister(id, signal), [id]);
  const say = words();
  if (["E_NOT_FOUND", "E_REQUEST"].includes(register.problem?.code ?? "")) {
    return (
      <PageHeader title={say.unknown} actions={<Button href={to("titles")}>{say.browse}</Button>}>
        <UserText text={id} /> · {say.reported}
      </PageHeader>
    );
  }
  return (
    <Answer of={register}>{(value) => <Dated typed={id} register={value} query={query} who={who} />}</Answer>
  );
}

/** `register` is unverified. It completes a short id, and supplies the sections marked as unverified. */
type Props = Pick<PageProps, "query" | "who"> & { register: Register };

function Dated({ typed, ...props }: Props & { typed: string }) {
  const { register, query } = props;
  const date = query.get("at") ?? isoDay(register.nowMs);
  const pastDay = (endOfDay(date, register.nowMs) ?? register.nowMs) < register.nowMs ? date : undefined;
  const loaded = useLoaded(
    async (signal) => {
      if (/^(as|pd)-/.test(typed) && !register.id.startsWith(typed.slice(3).toLowerCase(), 3))
        throw new ApiProblem(invalidProof);
      return (await imported(import("../../titles/story.ts"))).loadStory(register.id, pastDay, signal);
    },
    [register.id, pastDay],
  );
  return <Answer of={loaded}>{(value) => <Entry {...props} {...value} {...{ date, pastDay }} />}</Answer>;
}

function Entry({
  register,
  query,
  who,
  story,
  proofs,
  date,
  pastDay,
}: Props & LoadedStory & { date: string; pastDay: string | undefined }) {
  const say = words();
  const { id, registered, protection, inherited, nowMs } = register;
  const { registrar } = registered.fields;
  const dateMs = endOfDay(date, nowMs);
  const isToday = !pastDay;
  const blocked = isToday && !inherited?.freeze ? inherited : undefined;
  const freezes = story.events.flatMap((event) => (isFreeze(event) && !event.facts.source ? event.id : []));
  const tab = tabs.find((one) => one === query.get("tab")) ?? "entry";
  const address = (at: string) => to("title", id, { ...Object.fromEntries(query), at });
  const assessed = useLoaded(
    async (signal) =>
      tab === "assessments" ? loadAttestations(`${registered.kind}/${id}`, signal) : undefined,
    [id, tab],
  );
  const personal = protection ? [protection.state, ...protection.bases].map(valueProof) : [];
  const { of: further, covers } = withAttestations(personal, say.covers, assessed.value);
  const found = [...proofs, ...useProofs(further)];

  const actions = (
    <>
      <PrintButton />
      {story.events.length > 0 && (
        <>
          <ExtractButton
            kind="primary"
            id={id}
            certificate={story.certificate?.number}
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
      <CertificateCard story={story} />
      {isToday && registered.kind === "product" && (
        <Reported>
          <Listings id={id} />
        </Reported>
      )}
    </>
  );
  return (
    <>
      <PageHeader
        context={<a href={to("titles")}>{say.register}</a>}
        title={<UserText text={story.names.get(story.id) || story.id} />}
        status={<TitleBadges story={story} inherited={blocked} />}
        actions={actions}
        proof={<ProofsNote found={found} wanted={proofs.length + further.length} covers={covers} />}
        at={String(story.timeMs)}
      />
      {isToday && <InheritedFreezes story={story} />}
      {blocked && <RestrictionNotice of={blocked} />}
      <div class="spread">
        <FilterBar>
          <DateField value={date} nowMs={nowMs} onChange={(at) => at && location.replace(address(at))} />
          {dateMs !== nowMs && <Button href={to("title", id, { tab })}>{say.today}</Button>}
        </FilterBar>
        {isToday && who && <Actions {...{ register, story, who }} />}
      </div>
      <Tabs label={say.sections} of={tabs} current={tab} titles={say.tabs} />
      {tab === "entry" && (
        <Columns side={side}>
          <Property story={story} />
          <Holders story={story} />
          <Charges story={story} reader={isToday ? who : undefined} />
          <SameData story={story} />
          {isToday && protection && <PersonalData {...{ register, story, who }} />}
          <Reported>
            {isToday && who && freezes.length > 0 && <UnexecutedSeizures freezes={freezes} />}
            <Documents
              of={[
                ...titleDocuments(id, registered.fields.versions),
                ...(story.certificate ? [`certificate/${story.certificate.number}`] : []),
              ]}
            />
            {who && registrar && <ThreadPanel id={`${id}.${registrar}`} title={say.registrarMessages} />}
          </Reported>
        </Columns>
      )}
      {tab === "assessments" && (
        <Answer of={assessed} isPart>
          {(attestations = []) => <Assessments {...{ register, attestations, isToday }} reader={who?.oid} />}
        </Answer>
      )}
      {tab === "history" && <Changes story={story} />}
      {tab === "lineage" && (
        <Reported>
          <Lineage register={register} />
        </Reported>
      )}
    </>
  );
}

/** Content that no proof covers. The label is hidden while there is none. */
function Reported({ children }: { children: ComponentChildren }) {
  return (
    <section class="stack reported">
      <h2 class="quiet">{words().reported}</h2>
      {children}
    </section>
  );
}
