import { writeKeyFile } from "circula";
import { useState } from "preact/hooks";
import { Field, TextInput } from "../../../components/Field.tsx";
import { Disclosure } from "../../../components/Layout.tsx";
import { downloadText } from "../../../download.ts";
import type { NewKey } from "../../../identity/keys.ts";
import { secretInput } from "../../../identity/site/PasswordForm.tsx";
import { RecoveryForm } from "../../../identity/site/RecoveryForm.tsx";
import { words } from "../../../identity/site/words.ts";
import { minPassphrase } from "../../../joining/entries.ts";

/** Lets a site's customer move to the signing app or the command line. */
export default function ExportKey() {
  const say = words();
  const [passphrase, setPassphrase] = useState("");
  const [error, setError] = useState<string>();
  const check = () => {
    const isShort = [...passphrase].length < minPassphrase;
    setError(isShort ? say.shortPassword(minPassphrase) : undefined);
    return !isShort;
  };
  const save = async ({ seed }: NewKey) => {
    downloadText(
      "officer.pem",
      "application/x-pem-file",
      await writeKeyFile([{ usage: "officer", seed }], passphrase),
    );
  };
  return (
    <Disclosure title={say.exportKey}>
      <RecoveryForm submit={say.saveKeyFile} check={check} onKey={save}>
        <Field label={say.encryptWith} error={error}>
          <TextInput {...secretInput} autocomplete="off" value={passphrase} onText={setPassphrase} />
        </Field>
      </RecoveryForm>
    </Disclosure>
  );
}
