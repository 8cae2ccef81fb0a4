import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Button, FileButton } from "../components/Button.tsx";
import { Field } from "../components/Field.tsx";
import { Form } from "../components/Form.tsx";
import { imported } from "../components/lazy.tsx";
import { Problem } from "../components/Problem.tsx";
import { UserText } from "../components/UserText.tsx";
import { isSite, nodeUrl } from "../connection.ts";
import { InputError } from "./input.ts";
import type { KeyFile } from "./key_files.ts";
import { idleMinutes, type NewKey } from "./keys.ts";
import { account } from "./site/device.ts";
import { PasswordForm } from "./site/PasswordForm.tsx";
import { RecoveryForm } from "./site/RecoveryForm.tsx";
import { words as siteWords } from "./site/words.ts";
import { useAttempt } from "./use_attempt.ts";
import { words } from "./words.ts";

interface Props {
  /** The text of the primary button. */
  readonly submit?: string;
  /** Further buttons, such as Back. */
  readonly actions?: ComponentChildren;
  /** Starts a new session instead of adding keys to the current one. */
  readonly signsIn?: boolean | undefined;
  /** On the site, asks for the recovery code instead of the password. */
  readonly needsOfficer?: boolean;
  readonly onUnlocked?: (() => void) | undefined;
}

const maxPassphrase = 1024;

/** Render only where `canSignHere`. The site never asks for a key file. */
export function UnlockKeys({ submit = words().unlock, actions, signsIn, needsOfficer, onUnlocked }: Props) {
  const [hasCode, setHasCode] = useState(false);
  if (hasCode || (isSite && needsOfficer)) {
    const open = async (officer: NewKey) => {
      const { signInWith, unlockRegistered } = await imported(import("./unlock.ts"));
      await (signsIn ? signInWith : unlockRegistered)([officer]).finally(() => officer.seed.fill(0));
      setHasCode(false);
      onUnlocked?.();
    };
    const back = <Button onClick={() => setHasCode(false)}>{words().back}</Button>;
    return <RecoveryForm submit={submit} actions={hasCode ? back : actions} onKey={open} />;
  }
  const choices = [
    actions,
    !account()?.isClerk && (
      <Button kind="link" onClick={() => setHasCode(true)}>
        {siteWords().useRecoveryCode}
      </Button>
    ),
  ];
  if (isSite) return <PasswordForm submit={submit} actions={choices} unlocks onOpened={onUnlocked} />;
  return <KeyFiles {...{ submit, signsIn, onUnlocked }} actions={choices} />;
}

/** The signature libraries load once the user has chosen a file. */
function KeyFiles({ submit, actions, signsIn, onUnlocked }: Props & { submit: string }) {
  const say = words();
  const [files, setFiles] = useState<readonly KeyFile[]>([]);
  const passphrase = useRef<HTMLInputElement>(null);
  const { attempt, isBusy, errorAt, problem } = useAttempt();
  useEffect(() => passphrase.current?.focus(), [files]);

  const choose = async (chosen: readonly File[]) => {
    setFiles([]);
    const { readKeyFiles } = await imported(import("./key_files.ts"));
    setFiles(await readKeyFiles(chosen));
  };
  const open = async () => {
    if (files.length === 0) throw new InputError("keys", errorAt("keys") ?? say.noFile);
    const { signIn, unlock } = await imported(import("./unlock.ts"));
    await (signsIn ? signIn : unlock)(files, passphrase.current?.value ?? "");
    setFiles([]);
    onUnlocked?.();
  };
  return (
    <Form
      submit={isBusy && files.length > 0 ? say.unlocking : submit}
      actions={actions}
      isBusy={isBusy}
      onSubmit={() => attempt(open)}
    >
      <Field label={say.keyFiles} hint={say.keyFilesHint(idleMinutes)} error={errorAt("keys")}>
        <FileButton accept=".pem,.signer" multiple onFiles={(chosen) => attempt(() => choose(chosen))}>
          {say.chooseFiles}
        </FileButton>
        {files.length > 0 && <UserText text={files.map(({ name }) => name).join(", ")} />}
      </Field>
      {files.some(({ isEncrypted }) => isEncrypted) && (
        <Field
          label={say.passphrase}
          error={errorAt("passphrase")}
          hint={files.length > 1 && say.passphraseHint}
        >
          <input type="password" autocomplete="off" maxLength={maxPassphrase} ref={passphrase} />
        </Field>
      )}
      <p>{say.connectedTo(nodeUrl())}</p>
      {problem && <Problem problem={problem} />}
    </Form>
  );
}
