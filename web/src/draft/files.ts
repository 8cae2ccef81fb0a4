// Draft files: the path for offline keys, for chains without an inbox, and for drafts that exceed its limits.
import { type Draft, LedgerError, readDraft, toHex, writeDraft } from "circula";
import { mergeDrafts } from "circula/internal";
import { downloadText } from "../download.ts";
import { words } from "./words.ts";

const maxMiB = 16;

export function downloadDraft(draft: Draft, proofs: readonly string[]): void {
  const name = draft.records[0]?.name?.toLowerCase().replaceAll("_", "-") ?? "record";
  downloadText(`${name}.draft.json`, "application/json", writeDraft({ ...draft, proofs }));
}

/** Merges the files' signatures into `current`, or into the first file. Each unusable file yields an error. */
export async function mergeFiles(current: Draft | undefined, files: Iterable<File>) {
  let draft = current;
  const errors: string[] = [];
  for (const file of [...files]) {
    const read = await readFile(file);
    if (typeof read === "string") errors.push(read);
    else if (!draft) draft = read;
    else if (identity(draft) === identity(read)) draft = mergeDrafts(draft, read);
    else errors.push(words().otherDraft(file.name));
  }
  return { draft, errors };
}

const identity = ({ chainId, records }: Draft) => [chainId, ...records.map(({ id }) => id)].map(toHex).join();

async function readFile(file: File): Promise<Draft | string> {
  const say = words();
  if (/\.(pem|key)$/i.test(file.name)) return say.keyFile(file.name);
  if (file.size > maxMiB * 1024 * 1024) return say.tooLarge(file.name, maxMiB);
  try {
    return readDraft(await file.text());
  } catch (fault) {
    return (fault instanceof LedgerError && fault.code === "E_SIG" ? say.altered : say.notADraft)(file.name);
  }
}
