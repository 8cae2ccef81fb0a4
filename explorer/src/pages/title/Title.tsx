import { useCallback, useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { words as restrictionWords } from "../../ledger/restriction/words.ts";
import { useLoaded } from "../../loaded.ts";
import type { Report } from "../../proof/Proof.tsx";
import { Offers } from "../listing/Offers.tsx";
import { Changes } from "./Changes.tsx";
import { DayField } from "./DayField.tsx";
import { endOfDay } from "./day.ts";
import { Entries } from "./Entries.tsx";
import { Headline } from "./Headline.tsx";
import { Holders } from "./Holders.tsx";
import { MadeFrom } from "./MadeFrom.tsx";
import { MadeInto } from "./MadeInto.tsx";
import { Particulars } from "./Particulars.tsx";
import { ProofSummary, Proofs } from "./Proofs.tsx";
import { isDerived, type Register, readRegister } from "./register.ts";
import { SameData } from "./SameData.tsx";
import { standingAt } from "./standing.ts";
import { words } from "./words.ts";
import "./title.css";

/** The register's copy of a title: who holds it, how it came to them, and what is entered on it, today or on any day. */
export default function Title({ path: [id = ""], query, who }: PageProps) {
  const register = useLoaded((signal) => readRegister(id, signal), [id]);
  if (register.problem?.code === "E_NOT_FOUND") return <Unknown id={id} />;
  return (
    <Answer of={register}>
      {(value) => <Copy register={value} day={query.get("at") ?? undefined} who={who} />}
    </Answer>
  );
}

function Unknown({ id }: { id: string }) {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.unknown}</Sentence>
      <p>
        <UserText text={id} />
      </p>
      <p>{say.unknownHow}</p>
      <p>
        <a href={to("find", id)}>{say.search}</a>
      </p>
    </>
  );
}

interface Props {
  readonly register: Register;
  readonly day: string | undefined;
  readonly who: Who | undefined;
}

function Copy({ register, day, who }: Props) {
  const say = words();
  const { id, registered, inherited, nowMs } = register;
  const dayMs = day === undefined ? undefined : endOfDay(day, nowMs);
  const ms = dayMs ?? nowMs;
  const standing = standingAt(register, ms);
  const [proofs, setProofs] = useState<Readonly<Record<string, string | undefined>>>({});
  const report = useCallback<Report>((href, state) => setProofs((all) => ({ ...all, [href]: state })), []);
  const name = registered.fields.title ?? registered.fields.description?.title ?? id;
  return (
    <article class="title-copy">
      <p class="page-name">
        {registered.kind === "product" ? say.of.product : say.of.asset} <UserText text={name} />
      </p>
      <Sentence title={name} at={String(ms)}>
        {inherited && ms === nowMs && restrictionWords().headline(inherited.freeze !== undefined)}
        <Headline register={register} standing={standing} ms={ms} />
      </Sentence>
      {inherited && <RestrictionNotice of={inherited} />}
      <ProofSummary states={Object.values(proofs).filter((state) => state !== undefined)} />
      {day !== undefined && dayMs === undefined && <p role="alert">{say.noDay}</p>}
      <DayField register={register} day={dayMs === undefined ? undefined : day} />
      {who?.kinds.some((kind) => kind === "regulator" || kind === "auditor") && (
        <p>
          <a href={to("case", id)}>{say.case}</a>
        </p>
      )}
      <Particulars register={register} standing={standing} />
      <Holders id={id} rights={standing.rights} names={register.names} />
      <Changes register={register} ms={ms} isSignedIn={who !== undefined} />
      <Entries entries={standing.entries} hideIfEmpty={inherited !== undefined && ms === nowMs} />
      {isDerived(registered) && ms !== nowMs && <p class="quiet">{say.inheritedUnknown}</p>}
      <MadeFrom register={register} />
      {registered.kind === "product" && <Offers product={id} />}
      <MadeInto id={id} />
      <SameData register={register} />
      <Proofs register={register} day={dayMs === undefined ? undefined : day} report={report} />
    </article>
  );
}
