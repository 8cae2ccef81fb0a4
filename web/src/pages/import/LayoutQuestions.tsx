// Asks whether the values of an unread column mark deposits.
import { excerpt } from "circula/internal";
import { useState } from "preact/hooks";
import { Button } from "../../components/Button.tsx";
import { Field } from "../../components/Field.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import type { BankLayout, LayoutQuestion } from "./bank_layouts.ts";
import { words } from "./words.ts";

interface Props {
  readonly layout: BankLayout;
  readonly question: LayoutQuestion;
  readonly onAnswer: (layout: BankLayout) => void;
  readonly onBack: () => void;
}

export function LayoutQuestions({ layout, question: { heading, groups }, onAnswer, onBack }: Props) {
  const say = words();
  const earlier = layout.answers.get(heading);
  const [chosen, setChosen] = useState<ReadonlyMap<string, boolean>>(new Map(earlier));
  const answer = (values: ReadonlyMap<string, boolean>) =>
    onAnswer({ ...layout, answers: new Map(layout.answers).set(heading, values) });
  return (
    <Section title={say.whichAreDeposits}>
      <p>
        <UserText text={say.unreadValues(excerpt(heading))} most={600} />
      </p>
      {groups.map(({ value, subtotal }) => (
        <Field key={value} label={<UserText text={subtotal} most={200} />}>
          <select
            value={String(chosen.get(value) ?? "")}
            onChange={(event) => setChosen(new Map(chosen).set(value, event.currentTarget.value === "true"))}
          >
            <option value="" disabled />
            <option value="true">{say.areDeposits}</option>
            <option value="false">{say.areNoDeposits}</option>
          </select>
        </Field>
      ))}
      <div class="actions">
        <Button
          kind="primary"
          disabled={groups.some(({ value }) => !chosen.has(value))}
          onClick={() => answer(chosen)}
        >
          {say.saveAnswers}
        </Button>
        {![...(earlier?.values() ?? [])].includes(false) && (
          <Button onClick={() => answer(new Map())}>{say.doesNotMatter}</Button>
        )}
        <Button onClick={onBack}>{say.editColumns}</Button>
      </div>
    </Section>
  );
}
