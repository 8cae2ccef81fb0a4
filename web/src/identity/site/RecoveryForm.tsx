import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { imported } from "../../components/lazy.tsx";
import { Problem } from "../../components/Problem.tsx";
import { isSite } from "../../connection.ts";
import type { NewKey } from "../keys.ts";
import { useAttempt } from "../use_attempt.ts";
import { words } from "./words.ts";

interface Props {
  /** The text of the primary button. */
  readonly submit: string;
  readonly actions?: ComponentChildren;
  /** Rejects with an InputError for "keys" if the key is not the expected one. */
  readonly onKey: (officer: NewKey) => unknown;
  /** Further fields. */
  readonly children?: ComponentChildren;
  /** Validates the further fields. */
  readonly check?: () => boolean;
}

/** Keeps the code out of the browser's form history, restored sessions and spelling service. */
export const codeInput = {
  autocomplete: "off",
  autocapitalize: "characters",
  spellcheck: false,
  maxLength: 100,
} as const;

export function RecoveryForm({ submit, actions, onKey, children, check }: Props) {
  const say = words();
  const [typed, setTyped] = useState("");
  const { attempt, isBusy, errorAt, problem } = useAttempt();
  const open = async () => {
    await onKey((await imported(import("./account.ts"))).recoveryKey(typed));
    setTyped("");
  };
  const lost = isSite && <a href={to("join", { for: "recovery" })}>{say.titles.recovery}</a>;
  return (
    <Form
      submit={submit}
      actions={actions}
      isBusy={isBusy}
      onSubmit={() => check?.() !== false && attempt(open)}
    >
      <Field
        label={say.recoveryCode}
        hint={[say.recoveryCodeHint, " ", lost]}
        error={errorAt("code") ?? (errorAt("keys") && say.otherRecoveryCode)}
      >
        <TextInput {...codeInput} value={typed} onText={setTyped} />
      </Field>
      {children}
      {problem && <Problem problem={problem} />}
    </Form>
  );
}
