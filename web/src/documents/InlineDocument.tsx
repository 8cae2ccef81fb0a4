import { Download } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { Button } from "../components/Button.tsx";
import { Facts } from "../components/Facts.tsx";
import { escaped } from "../components/visible_text.ts";
import { downloadFile } from "../download.ts";
import { capitalised } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { DocumentEntry } from "./DocumentEntry.tsx";
import { PortalProblem } from "./DocumentList.tsx";
import { textOf } from "./FileOpener.tsx";
import type { RecordedDigest } from "./fields.ts";
import { findDocuments } from "./list.ts";
import { portalsOf } from "./portals.ts";
import { download } from "./transfer.ts";
import { fieldName } from "./words.ts";

interface Props {
  readonly subject: string;
  readonly of: RecordedDigest;
  /** Whether to fetch the file without being asked. */
  readonly isReadable: (name: string, bytes: number) => boolean;
  /** Receives only text that matches the digest. If it returns nothing, the file is just a download. */
  readonly show: (text: string) => ComponentChildren;
}

export default function InlineDocument({ subject, of, isReadable, show }: Props) {
  const { value, problem, again } = useLoaded(
    async (signal) => {
      const [listed] = await findDocuments(subject, [of], await portalsOf(subject), signal);
      const { status, name = "", size_bytes } = listed?.document ?? {};
      if (!listed || status !== "stored" || !isReadable(name, Number(size_bytes))) return { listed };
      const file = await download(listed.document, listed);
      return { listed, file, text: await textOf(file).catch(() => undefined) };
    },
    [subject, of.digest],
  );
  if (problem) return <PortalProblem problem={problem} again={again} />;
  const { listed, file, text } = value ?? {};
  const content = text && show(text);
  const entry = listed && <DocumentEntry listed={listed} onUploaded={again} />;
  if (!file || !content) return <Facts rows={[[capitalised(fieldName(of.field)), entry]]} />;
  return (
    <div class="document">
      {content}
      <Button kind="link" icon={Download} onClick={() => downloadFile(file.name, file)}>
        <bdi class="user-text">{escaped(file.name)}</bdi>
      </Button>
    </div>
  );
}
