// Recognises the chosen files: one table, or the drafts of another party's import.
import type { Draft } from "circula";
import { isDraft, limits } from "circula/internal";
import { mergeFiles } from "../../draft/files.ts";
import { words } from "./words.ts";

export interface Opened {
  readonly table?: Uint8Array;
  readonly drafts?: readonly Draft[];
  readonly error?: string | undefined;
}

export async function openFiles(files: readonly File[]): Promise<Opened> {
  const say = words();
  const drafts: Draft[] = [];
  try {
    for (const file of files) {
      if (/\.(pem|key)$/i.test(file.name)) return { error: say.unsupported };
      if (file.size > limits.file_bytes) return { error: say.tooLarge(limits.file_bytes / 2 ** 20) };
      if (!isDraft(await file.text()))
        return files.length > 1
          ? { error: say.oneTable }
          : { table: new Uint8Array(await file.arrayBuffer()) };
      const { draft, errors } = await mergeFiles(undefined, [file]);
      if (!draft) return { error: errors[0] };
      drafts.push(draft);
    }
  } catch (fault) {
    if (fault instanceof DOMException) return { error: say.unreadable };
    throw fault;
  }
  return drafts.length > 0 ? { drafts } : {};
}
