import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Banner } from "../../../components/Banner.tsx";
import { Button } from "../../../components/Button.tsx";
import { Field, TextInput } from "../../../components/Field.tsx";
import { Form } from "../../../components/Form.tsx";
import { Section } from "../../../components/Layout.tsx";
import { codeInput } from "../../../identity/site/RecoveryForm.tsx";
import { tidyCode } from "../../../identity/site/recovery_code.ts";
import { words } from "../../../identity/site/words.ts";
import { words as joinWords } from "../../../joining/words.ts";

interface Props {
  /** Its groups. */
  readonly code: readonly string[];
  /** An earlier code was shown before the page was reloaded. */
  readonly isReplacement: boolean | undefined;
  readonly isBusy: boolean;
  readonly back: ComponentChildren;
  readonly onChecked: () => void;
  readonly children: ComponentChildren;
}

/** Shows a new recovery code, and then asks for its end with the code hidden. */
export function WriteDown({ code, isReplacement, isBusy, back, onChecked, children }: Props) {
  const say = words();
  const [isHidden, setHidden] = useState(false);
  const [typed, setTyped] = useState("");
  const [error, setError] = useState<string>();
  const check = () => {
    const end = tidyCode(typed);
    const matches = end.length >= 8 && code.join("").endsWith(end);
    setError(matches ? undefined : say.notWrittenDown);
    if (matches) onChecked();
  };
  return (
    <Section title={say.writeDown}>
      {isHidden ? (
        <Form
          submit={isBusy ? say.checking : joinWords().send}
          isBusy={isBusy}
          onSubmit={check}
          actions={<Button onClick={() => setHidden(false)}>{say.back}</Button>}
        >
          <Field label={say.lastGroups} error={error}>
            <TextInput {...codeInput} value={typed} onText={setTyped} />
          </Field>
          {children}
        </Form>
      ) : (
        <Form submit={say.writtenDown} onSubmit={() => setHidden(true)} actions={back}>
          {isReplacement && <Banner tone="warning" title={say.codeReplaced} />}
          <p>{say.writeDownWhy}</p>
          <pre class="secret recovery-code">{`${code.slice(0, 4).join(" ")}\n${code.slice(4).join(" ")}`}</pre>
          <Banner tone="warning">{say.writeDownWarning}</Banner>
        </Form>
      )}
    </Section>
  );
}
