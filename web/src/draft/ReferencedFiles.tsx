import type { LedgerRecord } from "circula";
import { FileCheck } from "../components/FileCheck.tsx";
import { digestsIn, isDocumentField, type RecordedDigest } from "../documents/fields.ts";
import { fieldName } from "../documents/words.ts";
import { listed } from "../listed.ts";
import { viewOf } from "./documents.ts";
import { words } from "./words.ts";

/** Lets a signer compare local copies with the files whose digests the records contain. */
export function ReferencedFiles({ records }: { records: readonly LedgerRecord[] }) {
  const say = words().files;
  const files = digestsIn(records.map(viewOf)).filter(
    ({ field }) => field === "content" || isDocumentField(field),
  );
  const plain = files.filter((file) => !file.salted);
  const salted = files.filter((file) => file.salted);
  return (
    <>
      {plain.length > 0 && (
        <FileCheck
          label={say.check}
          hint={say.hint(namesOf(plain))}
          matches={new Map(plain.map(({ digest, field }) => [digest, say.matches(fieldName(field))]))}
          mismatch={say.differs}
        />
      )}
      {salted.length > 0 && <p class="quiet">{say.salted(namesOf(salted))}</p>}
    </>
  );
}

const namesOf = (files: readonly RecordedDigest[]) =>
  listed([...new Set(files.map(({ field }) => fieldName(field)))]);
