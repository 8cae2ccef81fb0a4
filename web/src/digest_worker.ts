// Computes the digest of a file piece by piece, so that its size does not matter.

import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";

export type DigestNews = { readonly read: number } | { readonly digest: string } | { readonly failed: true };

const tell = (news: DigestNews) => postMessage(news);

addEventListener("message", async ({ data: { file, salt } }: MessageEvent<{ file: File; salt?: string }>) => {
  const hash = salt ? hmac.create(sha256, hexToBytes(salt)) : sha256.create();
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
