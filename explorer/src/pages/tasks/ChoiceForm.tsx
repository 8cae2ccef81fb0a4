import { useState } from "preact/hooks";
import { Field, FieldError } from "../../components/Field.tsx";
import type { NewRecord } from "../../draft/new_record.ts";
import { ActsField, AskedField } from "./AskedField.tsx";
import type { Choice, Given } from "./choice.ts";
import { fileDigest } from "./file_digest.ts";
import { words } from "./words.ts";

interface Props {
  readonly choice: Choice;
  readonly take: (record: NewRecord) => void;
}

/** What has to be filled in for an answer; ends in its record. */
export function ChoiceForm({ choice, take }: Props) {
  const say = words();
  const [mistake, setMistake] = useState<string>();
  const [isReading, setReading] = useState(false);
  const { asks = [] } = choice;
  const prepare = async (event: SubmitEvent) => {
    event.preventDefault();
    setReading(true);
    try {
      take(choice.record(await givenIn(new FormData(event.currentTarget as HTMLFormElement))));
    } catch (fault) {
      setMistake(say.mistake(fault instanceof Error ? fault.message : String(fault)));
      setReading(false);
    }
  };
  return (
    <form class="fields" onSubmit={prepare}>
      {asks.map((ask) =>
        ask.kind === "acts" ? (
          <ActsField key={ask.name} ask={ask} />
        ) : (
          <Field key={ask.name} label={say.asks[ask.name]}>
            <AskedField ask={ask} />
          </Field>
        ),
      )}
      {asks.some(({ kind }) => kind === "file") && <p class="quiet">{say.filesStay}</p>}
      <FieldError>{mistake}</FieldError>
      <p>
        <button type="submit" class="primary" disabled={isReading}>
          {isReading ? say.reading : say.prepare(say.choices[choice.name])}
        </button>
      </p>
    </form>
  );
}

async function givenIn(form: FormData): Promise<Given> {
  const names = [...new Set(form.keys())];
  const values = await Promise.all(
    names.map(async (name) => {
      const given = form.getAll(name);
      const [first] = given;
      return first instanceof File ? fileDigest(first) : given.join(",");
    }),
  );
  return Object.fromEntries(names.map((name, at) => [name, values[at]]));
}
