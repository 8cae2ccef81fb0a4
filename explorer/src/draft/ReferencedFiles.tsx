import { type DataDigest, fieldsOf, type LedgerRecord, type MessageType, toHex } from "circula";
import { FileCheck } from "../components/FileCheck.tsx";
import { listed } from "../listed.ts";
import { words } from "./words.ts";

type NamedDigest = DataDigest & { readonly name: string };

/** Lets a signer compare local copies with the files whose digests the records contain. */
export function ReferencedFiles({ records }: { records: readonly LedgerRecord[] }) {
  const say = words().files;
  const files = records.flatMap(({ bodyType, body }) => (bodyType && body ? filesIn(bodyType, body) : []));
  const plain = files.filter((file) => !file.salted);
  const salted = files.filter((file) => file.salted);
  return (
    <>
      {plain.length > 0 && (
        <FileCheck
          label={say.check}
          hint={say.hint(namesOf(plain))}
          matches={new Map(plain.map(({ digest, name }) => [toHex(digest), say.matches(name)]))}
          mismatch={say.differs}
        />
      )}
      {salted.length > 0 && <p class="quiet">{say.salted(namesOf(salted))}</p>}
    </>
  );
}

const namesOf = (files: readonly NamedDigest[]) => listed([...new Set(files.map(({ name }) => name))]);

/** Omits digests of typed text, such as a bank reference. */
function filesIn(type: MessageType<object>, message: object): NamedDigest[] {
  const names: Readonly<Record<string, string>> = words().files.names;
  return fieldsOf(type).flatMap((field) => {
    const values = [Reflect.get(message, field.path) ?? []].flat();
    if (field.kind === "group") return values.flatMap((value) => filesIn(field.type, value));
    const name = field.kind === "digest" && names[field.path];
    return name ? values.map((digest: DataDigest) => ({ ...digest, name })) : [];
  });
}
