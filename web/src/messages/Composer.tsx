import { Send as SendIcon, X } from "lucide-preact";
import { useState } from "preact/hooks";
import { count } from "../amount.ts";
import { Button, FileButton } from "../components/Button.tsx";
import { Field } from "../components/Field.tsx";
import { Problem } from "../components/Problem.tsx";
import { UserText } from "../components/UserText.tsx";
import { containsPrivateKey } from "../documents/private_key.ts";
import { upload } from "../documents/transfer.ts";
import { useAttempt } from "../identity/use_attempt.ts";
import type { Portal } from "../portal/client.ts";
import type { Send } from "./use_sender.ts";
import { words } from "./words.ts";

interface Props {
  readonly id: string;
  readonly portal: Portal;
  readonly send: Send;
  readonly canAttach: boolean;
  readonly initial: string | undefined;
}

const textBytes = 4000;

/** Unsent text by thread, so that it survives a visit to another page. */
const unsent = new Map<string, string>();

export function Composer({ id, portal, send, canAttach, initial = "" }: Props) {
  const say = words();
  const [text, setText] = useState(unsent.get(id) || initial);
  const [file, setFile] = useState<File>();
  const [error, setError] = useState<string>();
  const { attempt, isBusy, problem } = useAttempt();
  const edit = (typed: string) => {
    unsent.set(id, typed);
    setText(typed);
    setError(undefined);
  };
  const submit = async () => {
    const body = text.trim().toWellFormed();
    const size = new TextEncoder().encode(body).length;
    if (size === 0 && !file) return setError(say.empty);
    if (size > textBytes) return setError(say.tooLong(count(textBytes), count(Math.floor(textBytes / 3))));
    if (containsPrivateKey(body)) return setError(say.privateKey);
    const document = file && (await upload(portal, { file, audience: "parties" })).digest;
    await send({ ...(body && { text: body }), ...(document && { document }) });
    edit("");
    setFile(undefined);
  };
  return (
    <div class="composer stack">
      <Field label={say.message} error={error} hint={say.operatorReads}>
        <textarea
          rows={3}
          value={text}
          readOnly={isBusy}
          onInput={(event) => edit(event.currentTarget.value)}
        />
      </Field>
      {problem && <Problem problem={problem} />}
      <div class="row">
        <Button icon={SendIcon} disabled={isBusy} onClick={() => attempt(submit)}>
          {say.send}
        </Button>
        {canAttach && !file && <FileButton onFiles={([first]) => setFile(first)}>{say.attach}</FileButton>}
        {file && <UserText text={file.name} most={60} />}
        {file && (
          <Button
            kind="link"
            icon={X}
            label={say.detach}
            disabled={isBusy}
            onClick={() => setFile(undefined)}
          />
        )}
      </div>
    </div>
  );
}
