import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Button } from "../components/Button.tsx";
import { Field } from "../components/Field.tsx";
import { Form } from "../components/Form.tsx";
import { Problem } from "../components/Problem.tsx";
import { useAttempt } from "./use_attempt.ts";
import { words } from "./words.ts";

interface Props extends Record<"label" | "hint" | "submit", string> {
  readonly initial?: string;
  /** Receives the trimmed text, and returns its fault if it has one. */
  readonly send: (text: string) => Promise<string | undefined>;
  /** Marks a form that a button has just opened, which therefore takes the focus. */
  readonly onCancel?: () => void;
  readonly children?: ComponentChildren;
}

const focus = (input: HTMLInputElement | null) => input?.focus();

/** Asks for one line of text, such as a reason, a name or an address. */
export function TextForm({ label, hint, submit, initial = "", send, onCancel, children }: Props) {
  const [typed, setTyped] = useState(initial);
  const [error, setError] = useState<string>();
  const { attempt, isBusy, problem } = useAttempt();
  const cancel = onCancel && <Button onClick={onCancel}>{words().cancel}</Button>;
  const trySending = () => attempt(async () => setError(await send(typed.trim())));
  return (
    <Form submit={submit} isBusy={isBusy} onSubmit={trySending} actions={cancel}>
      <Field label={label} hint={hint} error={error}>
        <input
          type="text"
          maxLength={2000}
          ref={onCancel ? focus : null}
          value={typed}
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
      </Field>
      {children}
      {problem && <Problem problem={problem} />}
    </Form>
  );
}
