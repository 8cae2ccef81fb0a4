import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { NewRecord } from "../../draft/new_record.ts";
import { NextStep } from "../../ledger/deal/NextStep.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { AwaitedDraft } from "./AwaitedDraft.tsx";
import { ChoiceForm } from "./ChoiceForm.tsx";
import type { Choice } from "./choice.ts";
import { choicesOf } from "./choices.ts";
import { Proposed } from "./Proposed.tsx";
import { Requested } from "./Requested.tsx";
import { TaskWarning } from "./TaskWarning.tsx";
import type { Task } from "./task.ts";
import { words } from "./words.ts";
import "./tasks.css";

interface Props {
  readonly task: Task;
  readonly nowMs: number;
  /** Who is signed in. */
  readonly by: string;
}

/** What is asked of somebody, the answers that there are, and the draft of the one that was chosen. */
export function OneTask({ task, nowMs, by }: Props) {
  const say = words();
  const [record, setRecord] = useState<NewRecord>();
  const [isDone, setDone] = useState(false);
  const { next, about } = task;
  return (
    <>
      <Sentence title={say.title} at={String(nowMs)}>
        <NextStep next={next} reader={by} isFirst />
        {say.stop}
      </Sentence>
      <TaskWarning about={about} />
      <Particulars task={task} />
      {about.kind === "title_request" && <Requested request={about.fields} />}
      {(about.kind === "decision" || about.kind === "resolution") && <Proposed hex={about.hex} />}
      {about.kind === "approval" ? (
        <AwaitedDraft id={task.id} hex={about.fields.draft} isSigned={next.action === "submit_draft"} />
      ) : record ? (
        <>
          <DraftToSign by={by} records={[record]} onAccepted={() => setDone(true)} />
          {!isDone && (
            <button type="button" onClick={() => setRecord(undefined)}>
              {say.back}
            </button>
          )}
        </>
      ) : (
        <Choices choices={choicesOf(task, nowMs)} take={setRecord} />
      )}
      {about.kind === "order" && next.action === "sign_contract" && !record && (
        <p class="quiet">{say.severalParts}</p>
      )}
      <p>
        <a href={to("tasks")}>{say.all}</a>
      </p>
    </>
  );
}

function Particulars({ task: { id, title, party, amountMinor, currency, about } }: { task: Task }) {
  const say = words();
  const isDeal = about.kind === "order" || about.kind === "contract";
  const { note = "" } = about.kind === "objection" ? about.fields : {};
  return (
    <Facts
      rows={[
        [say.about, title && <TitleName id={title} />],
        [say.party, party && <Organisation oid={party} />],
        [say.amount, amountMinor && currency && money(amountMinor, currency)],
        [say.note, note && <UserText text={note} />],
        [say.number, isDeal ? <Id value={id} href={to("deal", id)} /> : <Id value={id} />],
      ]}
    />
  );
}

function Choices({ choices, take }: { choices: readonly Choice[]; take: (record: NewRecord) => void }) {
  const say = words();
  const [chosen, setChosen] = useState(choices[0]);
  if (!chosen) return <p>{say.byCommand}</p>;
  return (
    <>
      {choices.length > 1 && (
        <fieldset class="answers">
          <legend>{say.answer}</legend>
          {choices.map((choice) => (
            <label key={choice.name} class="choice">
              <input
                type="radio"
                name="choice"
                checked={choice.name === chosen.name}
                onChange={() => setChosen(choice)}
              />{" "}
              {say.choices[choice.name]}
            </label>
          ))}
        </fieldset>
      )}
      <ChoiceForm key={chosen.name} choice={chosen} take={take} />
    </>
  );
}

/** Somebody has done it, or it was never theirs. */
export function NoTask() {
  const say = words();
  return (
    <>
      <Sentence title={say.title}>{say.gone}</Sentence>
      <p>
        <a href={to("tasks")}>{say.all}</a>
      </p>
    </>
  );
}
