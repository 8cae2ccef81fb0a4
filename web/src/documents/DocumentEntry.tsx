import { useState } from "preact/hooks";
import { Button, FileButton } from "../components/Button.tsx";
import { Loading } from "../components/Loading.tsx";
import { Problem } from "../components/Problem.tsx";
import { fileDigest } from "../file_digest.ts";
import { readText } from "../identity/input.ts";
import { useAttempt } from "../identity/use_attempt.ts";
import { AskButton } from "./AskButton.tsx";
import { AudienceChoice } from "./AudienceChoice.tsx";
import { DocumentLink } from "./DocumentLink.tsx";
import { fault } from "./fault.ts";
import { defaultAudience } from "./fields.ts";
import type { Listed } from "./list.ts";
import { upload } from "./transfer.ts";
import { words } from "./words.ts";

interface Props {
  readonly listed: Listed;
  /** As for `defaultAudience`. By default, the kind of the document's subject. */
  readonly owner?: string;
  readonly onUploaded: () => void;
}

/** A document that its signers can still upload if it is missing, and its other readers can ask for. */
export function DocumentEntry(props: Props) {
  const { document, portal, subject } = props.listed;
  const [isOpen, setOpen] = useState(false);
  if (document.status !== "missing" || !(document.can_upload || document.can_ask))
    return <DocumentLink {...props.listed} />;
  if (isOpen) return <LateUpload {...props} />;
  return (
    <div class="row">
      <DocumentLink {...props.listed} />
      {document.can_upload ? (
        <Button onClick={() => setOpen(true)}>{words().upload}</Button>
      ) : (
        <AskButton
          portal={portal}
          task={{ action: "upload_document", of: subject, digest: document.digest }}
          label={words().askFor}
        />
      )}
    </div>
  );
}

const saltFileBytes = 1024;

function LateUpload({ listed: { document, portal, subject }, owner, onUploaded }: Props) {
  const say = words();
  const [audience, setAudience] = useState(
    defaultAudience(owner ?? subject.split("/")[0] ?? "", document.field ?? ""),
  );
  const { attempt, isBusy, problem } = useAttempt();
  const send = async (files: readonly File[]) => {
    const saltFile = files.find(({ name }) => name.endsWith(".salt"));
    const file = files.find((one) => one !== saltFile);
    const [salt = ""] =
      /^[0-9a-f]{64}/.exec((saltFile && (await readText(saltFile, saltFileBytes))) ?? "") ?? [];
    const digest = file && (await fileDigest(file, { salt }).catch(() => undefined));
    if (!file || digest !== document.digest) throw fault("OTHER_FILE", say.otherFile);
    await upload(portal, { file, audience, salt });
    onUploaded();
  };
  return (
    <div class="stack">
      <p class="quiet">
        {say.uploadWhich} {say.uploadHint[audience]}
      </p>
      <AudienceChoice value={audience} onChange={setAudience} />
      {isBusy ? (
        <Loading />
      ) : (
        <FileButton multiple onFiles={(files) => attempt(() => send(files))}>
          {say.chooseFile}
        </FileButton>
      )}
      {problem && <Problem problem={problem} />}
    </div>
  );
}
