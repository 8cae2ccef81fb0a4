// Whoever registers a key shows that it is at hand: the key signs the organisation that it will belong to.
import { bytesOf, concatBytes } from "../crypto/bytes.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { type SigningKey, signWithKey, signWithSeed } from "./signer.ts";

/** `possession` of a new key in records 1 ORG and 2 KEY (docs/reference/formats.md, section 3). */
export function provePossession(chainId: Uint8Array, oid: string, seed: Uint8Array): Uint8Array {
  return signWithSeed(possessionStatement(chainId, oid), seed, "provePossession");
}

/** Like provePossession(), but also accepts a signer. */
export function provePossessionAsync(chainId: Uint8Array, oid: string, key: SigningKey): Promise<Uint8Array> {
  return signWithKey(possessionStatement(chainId, oid), key);
}

export function verifyPossession(
  chainId: Uint8Array,
  oid: string,
  key: Uint8Array,
  proof: Uint8Array,
): boolean {
  return isMemberSignature(proof, possessionStatement(chainId, oid), key);
}

function possessionStatement(chainId: Uint8Array, oid: string): Uint8Array {
  return concatBytes(bytesOf("circula/v1/possession\n"), chainId, bytesOf(oid));
}
