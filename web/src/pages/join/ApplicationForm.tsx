import { Download } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Form } from "../../components/Form.tsx";
import { Columns, Section } from "../../components/Layout.tsx";
import { Problem } from "../../components/Problem.tsx";
import { isSite } from "../../connection.ts";
import { downloadText } from "../../download.ts";
import { type Backup, createBackup } from "../../identity/backup.ts";
import { holdNewKeys, type NewKey } from "../../identity/keys.ts";
import { useAttempt } from "../../identity/use_attempt.ts";
import type { Application } from "../../joining/application.ts";
import { type Entries, initialEntries, type Purpose, tidied } from "../../joining/entries.ts";
import { RecoveryDelay } from "../../joining/RecoveryDelay.tsx";
import { sendApplication } from "../../joining/send.ts";
import { words } from "../../joining/words.ts";
import { type Portal, portalFor } from "../../portal/client.ts";
import { FormFields } from "./FormFields.tsx";
import { Operator } from "./Operator.tsx";
import { rememberSent, sentBackup } from "./sent.ts";
import { useEntries } from "./use_entries.ts";

interface Props {
  readonly purpose: Purpose;
  readonly portal: Portal;
  /** Keys from a backup. Without them, the form creates keys, and sends nothing until their backup is saved. */
  readonly keys?: readonly NewKey[];
  readonly previous?: Application | undefined;
  readonly onSent?: () => void;
  readonly onCancel?: (() => void) | undefined;
}

const firstUsages = ["officer", "cdo", "finance"];

export default function ApplicationForm({ purpose, portal, keys, previous, onSent, onCancel }: Props) {
  const say = words();
  const { entries, errors, change, validate } = useEntries(() => {
    const kind = previous?.kind ?? keys?.[0]?.application ?? (purpose === "join" ? "join" : "key");
    return initialEntries(kind, previous?.keys[0].usage ?? keys?.[0]?.usage, previous);
  });
  const [unsaved, setUnsaved] = useState<Backup>();
  const [saved, setSaved] = useState(keys);
  const [recipient, setRecipient] = useState(portal);
  const { attempt, isBusy, problem } = useAttempt();
  const storedLicence = previous?.licence?.name;

  const send = async (through: Portal, ready: Entries, own: readonly NewKey[]) => {
    await sendApplication(through, ready, own, { previous });
    if (!isSite) {
      rememberSent((own[0] as NewKey).fileName);
      holdNewKeys(own);
    }
    onSent?.();
  };
  const submit = async () => {
    const needs = { purpose, needsPassphrase: !saved, hasLicence: Boolean(storedLicence) };
    const valid = await validate({ ...needs, licenceBytes: portal.licence_bytes });
    if (!valid) return;
    const { ready, member } = valid;
    const through = (!isSite && member && (await portalFor(member.admitted_by || ready.oid))) || portal;
    if (saved) return send(through, ready, saved);
    setRecipient(through);
    const usages = ready.kind === "key" ? [ready.usage] : firstUsages;
    setUnsaved(await createBackup(ready.kind, usages, ready.scheme, ready.passphrase));
  };

  if (unsaved) {
    const proceed = () => {
      setSaved(unsaved.keys);
      change({ passphrase: "", repeated: "" });
      // After a failure the form returns, and keeps these keys.
      void attempt(() => send(recipient, tidied(entries), unsaved.keys).finally(() => setUnsaved(undefined)));
    };
    return (
      <SaveBackup backup={unsaved} isBusy={isBusy} onSaved={proceed} onBack={() => setUnsaved(undefined)} />
    );
  }
  const sent = !keys && sentBackup();
  const openBackup = <Button href={to("sign-in")}>{say.openBackup}</Button>;
  const side = (
    <>
      {entries.kind !== "key" && <Operator portal={portal} invites={purpose === "join"} />}
      {!keys && !sent && (
        <Section title={say.applied}>
          <p>{say.appliedHow}</p>
          <div class="actions">{openBackup}</div>
        </Section>
      )}
    </>
  );
  return (
    <Columns side={side}>
      {sent && (
        <Banner tone="info" title={say.sentHere} actions={openBackup}>
          {say.sentHereHow(sent)}
        </Banner>
      )}
      <Section>
        <Form
          submit={saved ? say.send : isBusy ? say.creating : say.continue}
          isBusy={isBusy}
          onSubmit={() => attempt(submit)}
          actions={onCancel && <Button onClick={onCancel}>{say.cancel}</Button>}
        >
          <FormFields
            {...{ purpose, entries, errors, change, storedLicence }}
            hasKeys={Boolean(saved)}
            licenceBytes={portal.licence_bytes}
          />
          {entries.kind === "recovery" && <RecoveryDelay />}
          {problem && <Problem problem={problem} />}
        </Form>
      </Section>
    </Columns>
  );
}

interface BackupProps {
  readonly backup: Backup;
  readonly isBusy: boolean;
  readonly onSaved: () => void;
  readonly onBack: () => void;
}

function SaveBackup({ backup: { fileName, text, keys }, isBusy, onSaved, onBack }: BackupProps) {
  const say = words().backup;
  const [isDownloaded, setDownloaded] = useState(false);
  useEffect(() => scrollTo(0, 0), []);
  const download = () => {
    downloadText(fileName, "application/x-pem-file", text);
    setDownloaded(true);
  };
  return (
    <Section title={say.title}>
      <p>{keys.length > 1 ? say.several : say.one}</p>
      <Banner tone="warning">{say.warning}</Banner>
      {isDownloaded && <p role="status">{say.confirm(fileName)}</p>}
      <div class="actions">
        <Button kind={isDownloaded ? undefined : "primary"} icon={Download} onClick={download}>
          {say.save}
        </Button>
        <Button
          kind={isDownloaded ? "primary" : undefined}
          disabled={!isDownloaded || isBusy}
          onClick={onSaved}
        >
          {words().send}
        </Button>
        {!isDownloaded && <Button onClick={onBack}>{say.back}</Button>}
      </div>
    </Section>
  );
}
