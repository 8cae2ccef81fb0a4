import { type LedgerRecord, toHex } from "circula";
import { Facts } from "../components/Facts.tsx";
import { Loading } from "../components/Loading.tsx";
import { Problem } from "../components/Problem.tsx";
import { DocumentEntry } from "../documents/DocumentEntry.tsx";
import { FileOpener } from "../documents/FileOpener.tsx";
import { fault } from "../documents/fault.ts";
import { findDocuments } from "../documents/list.ts";
import type { ChosenDocument } from "../documents/transfer.ts";
import { useHasPortal } from "../documents/with_portal.tsx";
import { fieldName, words } from "../documents/words.ts";
import { fileDigest } from "../file_digest.ts";
import { capitalised } from "../language.ts";
import { useLoaded } from "../loaded.ts";
import { documentsIn } from "./documents.ts";

interface Props {
  readonly record: LedgerRecord;
  /** The files from the user's own form, which are uploaded at the signature. */
  readonly chosen?: readonly ChosenDocument[] | undefined;
}

/** The documents whose digests are in a record's bytes. Empty without a portal. */
export function RecordDocuments({ record, chosen = [] }: Props) {
  const hasPortal = useHasPortal();
  const { digests, owner, source, portals } = documentsIn(record);
  const local = (digest: string) => chosen.find((one) => one.digest === digest);
  const wanted = digests.filter(({ digest }) => !local(digest));
  const { value, problem, again } = useLoaded(
    async (signal) =>
      hasPortal && wanted.length > 0 ? findDocuments(source, wanted, await portals(), signal) : undefined,
    [hasPortal, toHex(record.id)],
  );
  if (!hasPortal || digests.length === 0) return null;
  const entry = (digest: string) => {
    const own = local(digest);
    if (own) return <Chosen {...own} />;
    const listed = value?.find(({ document }) => document.digest === digest);
    return listed ? <DocumentEntry listed={listed} owner={owner} onUploaded={again} /> : <Loading />;
  };
  if (problem) return <Problem problem={problem} again={again} />;
  return <Facts rows={digests.map(({ digest, field }) => [capitalised(fieldName(field)), entry(digest)])} />;
}

function Chosen({ file, digest, salt = "", audience }: ChosenDocument) {
  const say = words();
  const load = async () => {
    if ((await fileDigest(file, { salt }).catch(() => "")) !== digest)
      throw fault("UNREADABLE", say.unreadable);
    return file;
  };
  return (
    <>
      <FileOpener name={file.name} size={file.size} load={load} />
      <p class="quiet">{say.willUpload(say.audiences[audience])}</p>
    </>
  );
}
