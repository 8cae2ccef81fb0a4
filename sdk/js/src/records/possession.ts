// Whoever registers a key shows that it is at hand: the key signs the organisation that it will belong to.
import { bytesOf, concatBytes } from "../crypto/bytes.ts";
import { sign } from "../crypto/ed25519.ts";

/** `possession` of a new key in records 1 ORG and 2 KEY (docs/reference/formats.md, section 3). */
export function provePossession(chainId: Uint8Array, oid: string, seed: Uint8Array): Uint8Array {
  return sign(concatBytes(bytesOf("circula/v1/possession\n"), chainId, bytesOf(oid)), seed);
}
