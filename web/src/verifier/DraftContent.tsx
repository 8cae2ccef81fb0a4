import { type Draft, missingSigners, signDraft, toHex, verifyDraftProofs, writeDraft } from "circula";
import { fromHex, Names, signersOf } from "circula/internal";
import { Download } from "lucide-preact";
import { useMemo, useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { Field, TextInput } from "../components/Field.tsx";
import { Form } from "../components/Form.tsx";
import { Columns, Section } from "../components/Layout.tsx";
import { UserText } from "../components/UserText.tsx";
import { downloadText } from "../download.ts";
import { Postdated } from "../draft/review/Postdated.tsx";
import type { ProvenState } from "../draft/review/proven.ts";
import { isReadable, Records } from "../draft/review/Records.tsx";
import { Signers } from "../draft/review/Signers.tsx";
import { words as reviewWords } from "../draft/review/words.ts";
import { InputError } from "../identity/input.ts";
import { decryptKeys, type KeyFile, readKeyFiles } from "../identity/key_files.ts";
import { words as keyWords } from "../identity/words.ts";
import { language } from "../language.ts";
import type { Given } from "./given.ts";
import { words } from "./words.ts";

/** Reviews and signs a draft offline. */
export function DraftContent({ draft: opened, given }: { draft: Draft; given: Given }) {
  const [draft, setDraft] = useState(opened);
  const [isSigning, setSigning] = useState(true);
  const say = words();
  const { policy } = given;
  const proofs = useMemo(() => verifyDraftProofs(opened, policy, language()), [policy, language()]);
  const founders = foundersIn(given, draft);
  const state: ProvenState = (subject) => proofs.state(subject) ?? founders(subject);
  const onSigned = (signed: Draft) => {
    setDraft(signed);
    setSigning(false);
  };
  const save = () => downloadText("signed.draft.json", "application/json", writeDraft(draft));
  const isComplete = missingSigners(draft).length === 0;
  return (
    <Columns side={<Signers draft={draft} state={state} />}>
      <Section title={reviewWords().review(draft.records.length)}>
        {draft.edited.length > 0 && (
          <Banner tone="warning" title={reviewWords().edited}>
            <UserText text={draft.edited.slice(0, 5).join(", ")} />
          </Banner>
        )}
        <Postdated records={draft.records} />
        <Records records={draft.records} state={state} />
        {proofs.notice && <p class="quiet">{policy ? proofs.notice : say.policyForNames}</p>}
        {isSigning && isReadable(draft.records) && <KeyForm draft={draft} onSigned={onSigned} />}
        {draft !== opened && (
          <>
            <Banner tone="valid" title={reviewWords().signed}>
              {isComplete ? say.submitNext : say.forwardNext}
            </Banner>
            <div class="actions">
              <Button kind={isSigning ? undefined : "primary"} icon={Download} onClick={save}>
                {say.saveDraft}
              </Button>
              {!isComplete && !isSigning && <Button onClick={() => setSigning(true)}>{say.signAgain}</Button>}
            </div>
          </>
        )}
      </Section>
    </Columns>
  );
}

/** The chain id is the hash of the genesis, so a matching genesis proves the founders' original names and keys. */
function foundersIn({ founding }: Given, { chainId }: Draft): ProvenState {
  const names = new Names();
  if (founding && toHex(founding.chainId) === toHex(chainId)) names.addGenesis(founding.genesis);
  return (subject): ReturnType<ProvenState> => {
    const [kind, id = ""] = subject.split("/");
    const name = kind === "org" && names.nameOf(id);
    if (name) return { fields: { profile: { name } } };
    const oid = kind === "key" && names.ownerOf(fromHex(id) ?? new Uint8Array());
    return oid ? { fields: { oid } } : undefined;
  };
}

function KeyForm({ draft, onSigned }: { draft: Draft; onSigned: (draft: Draft) => void }) {
  const say = words();
  const [file, setFile] = useState<KeyFile>();
  const [passphrase, setPassphrase] = useState("");
  const [error, setError] = useState<InputError>();
  const [isBusy, setBusy] = useState(false);
  const attempt = (action: () => Promise<void>) => {
    setError(undefined);
    setBusy(true);
    return action()
      .catch((fault) => (fault instanceof InputError ? setError(fault) : reportError(fault)))
      .finally(() => setBusy(false));
  };
  const choose = async (files: File[]) => {
    setFile(undefined);
    setFile((await readKeyFiles(files))[0]);
  };
  const sign = async () => {
    if (!file) throw new InputError("keys", errorAt("keys") ?? keyWords().noFile);
    const keys = await decryptKeys(file, passphrase);
    try {
      const signers = keys.filter(({ key }) => signersOf(draft).includes(key));
      if (signers.length === 0) throw new InputError("keys", say.otherKey(file.name));
      onSigned(signers.reduce((signed, { seed }) => signDraft(signed, seed), draft));
    } finally {
      for (const { seed } of keys) seed.fill(0);
    }
  };
  const errorAt = (field: string) => (error?.field === field ? error.message : undefined);
  return (
    <Form submit={say.sign} isBusy={isBusy} onSubmit={() => attempt(sign)}>
      <Field label={say.keyFile} error={errorAt("keys")}>
        <FileButton onFiles={(files) => attempt(() => choose(files))}>{say.chooseFile}</FileButton>
        {file && <UserText text={file.name} />}
      </Field>
      {file?.isEncrypted && (
        <Field label={keyWords().passphrase} error={errorAt("passphrase")}>
          <TextInput type="password" autocomplete="off" value={passphrase} onText={setPassphrase} />
        </Field>
      )}
    </Form>
  );
}
