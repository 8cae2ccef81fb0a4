// Takes a file or a folder, and uploads it at once. Leaving the page stops the upload; choosing the data again resumes it.
import { type FolderList, hashFolder, type LocalFolder, uploadFolder } from "circula";
import { hiddenPaths } from "circula/internal";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { byteSize } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button, FileButton } from "../components/Button.tsx";
import { FieldError } from "../components/Field.tsx";
import { UserText } from "../components/UserText.tsx";
import { useUnlockedKeys } from "../identity/keys.ts";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { contentsText } from "../ledger/deal/revision_text.ts";
import { asHostFault, type HostFault, HostProblem } from "./HostProblem.tsx";
import { type Host, hostClient, publishingKey } from "./host.ts";
import { chosenFiles, droppedFiles, type Picked } from "./picked.ts";
import { words } from "./words.ts";

/** Data that the host has. It contains no file, so that the browser can save it. */
export interface Uploaded extends FolderList, Pick<Picked, "name" | "skipped"> {}

interface Props {
  readonly host: Host;
  /** The product's id or, until there is one, the seller's code. */
  readonly subject: string;
  readonly value: Uploaded | undefined;
  readonly onChange: (value: Uploaded | undefined, files?: Picked["files"]) => void;
  readonly onBusy?: (isBusy: boolean) => void;
  /** Buttons for the uploaded data. */
  readonly actions?: ComponentChildren;
}

export function Upload({ host, subject, value, onChange, onBusy, actions }: Props) {
  const say = words();
  const [picked, setPicked] = useState<Picked>();
  useEffect(() => {
    onBusy?.(picked !== undefined);
    return () => onBusy?.(false);
  }, [picked]);
  if (picked) {
    const finish = (list?: FolderList) => {
      setPicked(undefined);
      if (list) onChange({ ...list, name: picked.name, skipped: picked.skipped }, picked.files);
    };
    return <Transfer {...{ host, subject, picked }} onEnd={finish} />;
  }
  if (!value) return <Chooser onPicked={setPicked} />;
  const remove = <Button onClick={() => onChange(undefined)}>{say.remove}</Button>;
  return (
    <>
      <Banner tone="valid" title={say.uploaded}>
        <UploadedFacts of={value} />
      </Banner>
      <div class="actions">
        {actions}
        {remove}
      </div>
    </>
  );
}

export function UploadedFacts({ of: { name, files, bytes, skipped } }: { of: Uploaded }) {
  const say = words();
  const hidden = hiddenPaths(files);
  return (
    <>
      <p>
        <UserText text={name} /> · {contentsText(files.length, bytes)}
      </p>
      {hidden.length > 0 && (
        <p>{say.hidden(hidden.length, <UserText text={hidden.slice(0, 5).join(", ")} />)}</p>
      )}
      {skipped.length > 0 && <p>{say.skipped(<UserText text={skipped.join(", ")} />)}</p>}
    </>
  );
}

function Chooser({ onPicked }: { onPicked: (picked: Picked) => void }) {
  const say = words();
  const [error, setError] = useState<string>();
  const choose = (files: readonly File[]) => onPicked(chosenFiles(files));
  const drop = (event: DragEvent) => {
    event.preventDefault();
    if (event.dataTransfer?.files.length)
      droppedFiles(event.dataTransfer).then(onPicked, () => setError(say.cannotDrop));
  };
  return (
    <fieldset
      class="drop-zone"
      aria-label={say.drop}
      onDragOver={(event) => event.preventDefault()}
      onDrop={drop}
    >
      <p>{say.drop}</p>
      <div class="actions">
        <FileButton multiple onFiles={choose}>
          {say.uploadFiles}
        </FileButton>
        <FileButton isFolder onFiles={choose}>
          {say.uploadFolder}
        </FileButton>
      </div>
      <p class="quiet">{say.resumes}</p>
      <FieldError>{error}</FieldError>
    </fieldset>
  );
}

interface TransferProps extends Pick<Props, "host" | "subject"> {
  readonly picked: Picked;
  /** Without a list if the user cancels. */
  readonly onEnd: (list?: FolderList) => void;
}

function Transfer({ host, subject, picked, onEnd }: TransferProps) {
  const say = words();
  const [folder, setFolder] = useState<LocalFolder>();
  const [progress, setProgress] = useState({ bytes: 0, isWaiting: false });
  const [fault, setFault] = useState<HostFault>();
  const [total] = useState(() => [...picked.files.values()].reduce((sum, { size }) => sum + size, 0));
  useUnlockedKeys();
  // A running upload keeps its token when idle keys are locked.
  const [hasStarted, setStarted] = useState(false);
  const canSend = hasStarted || publishingKey() !== undefined;

  useEffect(() => {
    if (fault || (folder && !canSend)) return undefined;
    const stop = new AbortController();
    const { signal } = stop;
    const onProgress = (bytes: number, isWaiting = false) => setProgress({ bytes, isWaiting });
    const run = async () => {
      onProgress(0);
      if (!folder) return setFolder(await hashFolder(picked.files, { signal, onProgress }));
      setStarted(true);
      await uploadFolder(hostClient(host, subject, signal), folder, onProgress);
      onEnd({ files: folder.files, bytes: folder.bytes, digest: folder.digest });
    };
    run().catch((thrown) => {
      if (signal.aborted) return;
      setFault(asHostFault(thrown));
      setStarted(false);
    });
    addEventListener("beforeunload", (event) => event.preventDefault(), { signal });
    return () => stop.abort();
  }, [folder, fault, folder && canSend]);

  const cancel = <Button onClick={() => onEnd()}>{say.cancel}</Button>;
  if (folder && !canSend)
    return (
      <>
        <p>{say.needsKey}</p>
        <UnlockKeys actions={cancel} onUnlocked={() => setFault(undefined)} />
      </>
    );
  if (fault) {
    const retry = folder && <Button onClick={() => setFault(undefined)}>{say.tryAgain}</Button>;
    return (
      <>
        <HostProblem fault={fault} />
        <div class="actions">
          {retry}
          {cancel}
        </div>
      </>
    );
  }
  const label = (folder ? say.uploading : say.reading)(byteSize(progress.bytes), byteSize(total));
  return (
    <>
      <p>{label}</p>
      <div class="row">
        <progress aria-label={label} max={total} value={progress.bytes} />
        {cancel}
      </div>
      {progress.isWaiting && <Banner tone="pending">{say.waiting}</Banner>}
    </>
  );
}
