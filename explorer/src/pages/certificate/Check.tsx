import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Field } from "../../components/Field.tsx";
import { FileField } from "../../components/FileField.tsx";
import { Form } from "../../components/Form.tsx";
import { Section } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { words } from "./words.ts";

/** Asks for a certificate's number or a data file. `unknown` is a number that was not found. */
export function Check({ unknown = "" }: { unknown?: string }) {
  const say = words();
  const [typed, setTyped] = useState(unknown);
  const [error, setError] = useState<string>();
  const check = () => {
    // Chinese input methods produce full-width characters.
    const number = typed.normalize("NFKC").replaceAll(/\s/g, "").toUpperCase();
    setError(number ? undefined : say.numberMissing);
    if (number) location.hash = to("certificate", number);
  };
  return (
    <div class="stack narrow">
      <PageHeader title={say.check}>{say.checkSummary}</PageHeader>
      {unknown && (
        <Banner
          tone="down"
          title={say.unknown}
          actions={<Button href={to("find", unknown)}>{say.search}</Button>}
        >
          {say.unknownHow}
        </Banner>
      )}
      <Section title={say.byNumber}>
        <Form submit={say.submit} onSubmit={check}>
          <Field label={say.number} hint={say.numberHint} error={error}>
            <input
              type="text"
              maxLength={64}
              spellcheck={false}
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </Field>
        </Form>
      </Section>
      <Section title={say.byFile}>
        <FileField />
      </Section>
    </div>
  );
}
