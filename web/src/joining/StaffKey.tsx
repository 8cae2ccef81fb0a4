// Creates the key of a person whom an exchange's deployment lists (docs/reference/deployment.md, "Staff").

import { newSeed, publicKey, type SignatureScheme, toHex, writeKeyFile } from "circula";
import { provePossession } from "circula/internal";
import { Download } from "lucide-preact";
import { useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Form, Option } from "../components/Form.tsx";
import { Section } from "../components/Layout.tsx";
import { PageHeader } from "../components/PageHeader.tsx";
import { Problem } from "../components/Problem.tsx";
import { pinnedChainId } from "../connection.ts";
import { downloadText } from "../download.ts";
import { bytesOf } from "../draft/context.ts";
import { useAttempt } from "../identity/use_attempt.ts";
import { confirmationCode } from "./application.ts";
import { check, type Entries, type Errors, initialEntries, minPassphrase, tidied } from "./entries.ts";
import { words as ownWords } from "./staff_words.ts";
import { words } from "./words.ts";

/** A founding has no chain id yet, so its proof of possession is for zeros. */
async function create({ oid, scheme, passphrase }: Entries) {
  const seed = newSeed(scheme);
  const key = toHex(publicKey(seed));
  const proof = (chain?: string) => chain && toHex(provePossession(bytesOf(chain), oid, seed));
  const proofs = { founding_possession: proof("00".repeat(32)), possession: proof(pinnedChainId()) };
  const pem = await writeKeyFile([{ seed }], passphrase).finally(() => seed.fill(0));
  return { key, pem, file: JSON.stringify({ format: "circula-staff-1", oid, public_key: key, ...proofs }) };
}

type Created = Awaited<ReturnType<typeof create>>;

export default function StaffKey() {
  const [say, own] = [words(), ownWords()];
  const [entries, setEntries] = useState(initialEntries("key"));
  const [errors, setErrors] = useState<Errors>({});
  const [created, setCreated] = useState<Created>();
  const { attempt, isBusy, problem } = useAttempt();
  const submit = async () => {
    const ready = tidied(entries);
    const needs = { purpose: "key", needsPassphrase: true, hasLicence: false, licenceBytes: 0 } as const;
    const { oid, passphrase, repeated } = check(ready, needs);
    setErrors({ oid, passphrase, repeated });
    if (oid || passphrase || repeated) return;
    setCreated(await create(ready));
    setEntries(initialEntries("key"));
  };
  const text = (name: "oid" | "passphrase" | "repeated", hint?: string) => (
    <Field label={say[name]} hint={hint} error={errors[name]}>
      <TextInput
        {...(name !== "oid" && { type: "password", autocomplete: "new-password" })}
        maxLength={1024}
        value={entries[name]}
        onText={(typed) => setEntries((before) => ({ ...before, [name]: typed }))}
      />
    </Field>
  );
  const choose = (scheme: SignatureScheme) => setEntries((before) => ({ ...before, scheme }));
  return (
    <>
      <PageHeader title={own.title}>{own.summary}</PageHeader>
      {created ? (
        <Files of={created} />
      ) : (
        <Section>
          <Form
            submit={isBusy ? say.creating : say.continue}
            isBusy={isBusy}
            onSubmit={() => attempt(submit)}
          >
            {!pinnedChainId() && <p class="quiet">{own.connectFirst}</p>}
            {text("oid", own.oidHint)}
            {text("passphrase", say.passphraseHint(minPassphrase))}
            {text("repeated")}
            <Option
              checked={entries.scheme === "sm2"}
              onChange={(isSm2) => choose(isSm2 ? "sm2" : "ed25519")}
            >
              {own.sm2}
            </Option>
            {problem && <Problem problem={problem} />}
          </Form>
        </Section>
      )}
    </>
  );
}

function Files({ of: { key, pem, file } }: { of: Created }) {
  const [say, own] = [words(), ownWords()];
  const [isSaved, setSaved] = useState(false);
  const saveKey = () => {
    downloadText(`circula-key-${key.slice(0, 6)}.pem`, "application/x-pem-file", pem);
    setSaved(true);
  };
  const saveFile = () => downloadText(`staff-${key.slice(0, 6)}.json`, "application/json", file);
  return (
    <>
      <Section title={say.backup.title}>
        <p>{say.backup.one}</p>
        <Banner tone="warning">{say.backup.warning}</Banner>
        <div class="actions">
          <Button kind={isSaved ? undefined : "primary"} icon={Download} onClick={saveKey}>
            {say.backup.save}
          </Button>
        </div>
      </Section>
      {isSaved && (
        <Section title={own.send}>
          <p>{own.sendHow}</p>
          <Facts rows={[[say.code, confirmationCode({ kind: "key", keys: [{ public_key: key }] })]]} />
          <div class="actions">
            <Button kind="primary" icon={Download} onClick={saveFile}>
              {own.saveFile}
            </Button>
          </div>
        </Section>
      )}
    </>
  );
}
