import { useState } from "preact/hooks";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { Form } from "../../components/Form.tsx";
import { Problem } from "../../components/Problem.tsx";
import { language } from "../../language.ts";
import { halfWidth } from "../../numbers.ts";
import { InputError, isMailAddress } from "../input.ts";
import { useAttempt } from "../use_attempt.ts";
import { askSite, type Visitor } from "./account.ts";
import { keptState, useKeeping } from "./kept.ts";
import { newSecret } from "./sealing.ts";
import { words } from "./words.ts";

interface Props {
  /** An address whose confirmation has expired. */
  readonly expired?: string | undefined;
  /** The token to confirm. By default, a new one. */
  readonly device?: string | undefined;
  readonly onConfirmed: (visitor: Visitor) => void;
}

const focus = (input: HTMLInputElement | null) => input?.focus();

/** Uses a code, because a link in a mail would open another browser. */
export function ConfirmMail({ expired, device: own, onConfirmed }: Props) {
  const say = words();
  const kept = keptState<{ typed: string; sent: number; isLimited: boolean }>("mail");
  const [device] = useState(own ?? newSecret);
  const [typed, setTyped] = useState(expired ?? kept.typed ?? "");
  const [code, setCode] = useState("");
  const [sent, setSent] = useState(kept.sent ?? 0);
  const [isLimited, setLimited] = useState(kept.isLimited ?? false);
  useKeeping("mail", { typed, sent, isLimited });
  const { attempt, isBusy, errorAt, problem } = useAttempt();
  const mail = halfWidth(typed).toLowerCase();
  const send = async () => {
    if (!isMailAddress(mail)) throw new InputError("address", say.badMail);
    const answer = await askSite<{ limited: boolean } | undefined>("code", { mail, language: language() });
    setLimited(answer?.limited ?? false);
    setSent(sent + 1);
  };
  const confirm = async () => {
    const digits = halfWidth(code).replaceAll(/\D/g, "");
    if (!digits) throw new InputError("code", say.noCode);
    const { salt } = await askSite<{ salt: string }>("confirmation", { device, mail, code: digits });
    onConfirmed({ device, mail, salt });
  };
  const change = (text: string) => {
    setTyped(text);
    setSent(0);
  };
  return (
    <Form
      submit={sent ? say.continue : say.sendCode}
      isBusy={isBusy}
      onSubmit={() => attempt(sent ? confirm : send)}
      actions={sent > 0 && <Button onClick={() => attempt(send)}>{say.resendCode}</Button>}
    >
      {expired && <Banner tone="warning">{say.confirmAgain}</Banner>}
      <Field label={say.email} error={errorAt("address")}>
        <TextInput type="email" autocomplete="email" maxLength={254} value={typed} onText={change} />
      </Field>
      {sent > 0 && (
        <Field
          label={say.mailedCode}
          hint={isLimited ? say.codesLimited : sent > 1 ? say.codeResent : say.codeSent}
          error={errorAt("code")}
        >
          <input
            type="text"
            inputMode="numeric"
            autocomplete="one-time-code"
            maxLength={32}
            ref={focus}
            value={code}
            onInput={(event) => setCode(event.currentTarget.value)}
          />
        </Field>
      )}
      {problem && <Problem problem={problem} />}
    </Form>
  );
}
