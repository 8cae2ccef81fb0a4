import { Facts } from "../../components/Facts.tsx";
import { type History, until } from "../../ledger/history.ts";
import { HistoryProof, Proof, type Report } from "../../proof/Proof.tsx";
import type { Agreement } from "../../proof/use_proof.ts";
import { day as dayText } from "../../time.ts";
import { dayAfter, startOf } from "./day.ts";
import { datedProofPath } from "./extract.ts";
import type { Register } from "./register.ts";
import { rightName, words } from "./words.ts";

interface Props {
  readonly register: Register;
  /** Undefined: today. */
  readonly day: string | undefined;
  readonly report: Report;
}

const sectionId = "proofs";

/** Whole histories are checked: nothing may be missing. Of a day it is also proven what had happened by then. */
export function Proofs({ register, day, report }: Props) {
  const say = words();
  const { registration, title, certificate, rights, lists, nowMs } = register;
  const whole = (history: History | undefined) =>
    history && <HistoryProof key={history.subject} of={history} report={report} />;
  const isOver = day !== undefined && startOf(dayAfter(day)) <= nowMs;
  return (
    <section id={sectionId}>
      <h2>{say.proofs}</h2>
      <Facts
        rows={[
          ...rights.map(({ kind, history }) => [rightName(kind), whole(history)] as const),
          ...(isOver ? rights : []).map(
            ({ kind, history }) =>
              [
                say.dayProof(rightName(kind), dayText(startOf(day ?? ""))),
                <DayProof key={day} of={history} day={day ?? ""} report={report} />,
              ] as const,
          ),
          [say.certificateProof, whole(certificate)],
          [say.registration, whole(registration)],
          [say.entriesProof, whole(title)],
          [say.sameData, lists.length > 0 && lists.map(whole)],
        ]}
      />
    </section>
  );
}

/** That the last event by the end of the day is the one that the page takes for it. */
function DayProof({ of: history, day, report }: { of: History; day: string; report: Report }) {
  const last = until(history, startOf(dayAfter(day)) - 1).at(-1);
  const agrees = ({ events }: { events: readonly { index: string }[] }): Agreement =>
    events.at(-1)?.index === last?.index ? "same" : "other";
  return <Proof href={datedProofPath(history, day)} agrees={agrees} report={report} />;
}

/** What all proofs of the page say together, where nobody overlooks it. */
export function ProofSummary({ states }: { states: readonly string[] }) {
  const say = words();
  const seeProofs = (
    <button type="button" onClick={() => document.getElementById(sectionId)?.scrollIntoView()}>
      {say.seeProofs}
    </button>
  );
  if (states.includes("differs")) {
    return (
      <p class="proof-differs" role="alert">
        {say.differs}. {seeProofs}
      </p>
    );
  }
  if (states.includes("not-checked")) {
    return (
      <p class="quiet">
        {say.notChecked}. {seeProofs}
      </p>
    );
  }
  const isDone = states.length > 0 && states.every((state) => state === "matches");
  return <p class="quiet">{isDone ? say.matches : say.checking}</p>;
}
