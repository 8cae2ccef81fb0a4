// Computes the SHA-256 of a file piece by piece, so that its size does not matter.

import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

export type DigestNews = { readonly read: number } | { readonly digest: string } | { readonly failed: true };

const tell = (news: DigestNews) => postMessage(news);

addEventListener("message", async ({ data: file }: MessageEvent<File>) => {
  const hash = sha256.create();
  let read = 0;
  try {
    const pieces = file.stream().getReader();
    for (let next = await pieces.read(); !next.done; next = await pieces.read()) {
      hash.update(next.value);
      read += next.value.length;
      tell({ read });
    }
    tell({ digest: bytesToHex(hash.digest()) });
  } catch {
    tell({ failed: true });
  }
});
