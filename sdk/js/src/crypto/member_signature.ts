import * as ed25519 from "./ed25519.ts";
import { isSm2Signature } from "./scheme.ts";
import * as sm2 from "./sm2.ts";

/** Accepts either scheme. Never use it for a node's key. */
export function isMemberSignature(signature: Uint8Array, message: Uint8Array, key: Uint8Array): boolean {
  return isSm2Signature(signature)
    ? sm2.isSignature(signature, message, key)
    : ed25519.isSignature(signature, message, key);
}
