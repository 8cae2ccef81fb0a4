// A seller's files with their digests. Files are read in slices, so their size does not affect memory.
import { sha256 } from "@noble/hashes/sha2.js";
import { toHex } from "../crypto/bytes.ts";
import { LedgerError } from "../values/problem.ts";
import { checkPaths, formatSums, type ListedFile, textDigest } from "./folder_list.ts";

/** All that a revision needs once its files are uploaded. It can be stored until the product is registered. */
export interface FolderList {
  readonly files: readonly ListedFile[];
  readonly bytes: number;
  /** The SHA-256 of `.sha256sums`, in hex, which is also the content digest of its asset. */
  readonly digest: string;
}

export interface LocalFolder extends FolderList {
  /** By their SHA-256. */
  readonly contents: ReadonlyMap<string, Blob>;
}

/** Hashing one takes about 10 milliseconds, after which a page can handle its events. */
const sliceBytes = 1 << 20;

/** A browser refuses to read a file that has changed since it was chosen. */
export const readSlice = (slice: Blob, path: string) =>
  slice.arrayBuffer().catch(() => {
    throw new LedgerError("E_FILE", "the file has changed or cannot be read; choose it again", path);
  });

/** `files` are by path. An error about one file has its path as `field`. */
export async function hashFolder(
  files: ReadonlyMap<string, Blob>,
  { signal, onProgress }: { signal?: AbortSignal; onProgress?: (bytes: number) => void } = {},
): Promise<LocalFolder> {
  checkPaths([...files.keys()], { isNew: true });
  const listed: ListedFile[] = [];
  const contents = new Map<string, Blob>();
  let bytes = 0;
  for (const [path, content] of files) {
    const hash = sha256.create();
    for (let at = 0; at < content.size; at += sliceBytes) {
      const slice = await readSlice(content.slice(at, at + sliceBytes), path);
      signal?.throwIfAborted();
      hash.update(new Uint8Array(slice));
      bytes += slice.byteLength;
      onProgress?.(bytes);
    }
    const digest = toHex(hash.digest());
    listed.push({ path, sha256: digest });
    contents.set(digest, content);
  }
  return { files: listed, bytes, digest: textDigest(formatSums(listed)), contents };
}
