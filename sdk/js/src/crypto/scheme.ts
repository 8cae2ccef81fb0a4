// The signature schemes of members' keys. Nodes always use Ed25519. Importing this module loads neither curve.

import { hasSm2Keys } from "../generated/features.ts";
export type SignatureScheme = "ed25519" | "sm2";

export const signatureBytes = { ed25519: 64, sm2: 65 } as const;

export const hasSignatureLength = ({ length }: Uint8Array) =>
  length === signatureBytes.ed25519 || length === signatureBytes.sm2;

/** Public keys have 32 bytes in both schemes, so only a signature's length identifies its scheme. */
export const isSm2Signature = ({ length }: Uint8Array) => length === signatureBytes.sm2;

export const schemeOfSignature = (signature: Uint8Array): SignatureScheme =>
  isSm2Signature(signature) ? "sm2" : "ed25519";

export const includesSm2 = (signatures: readonly { readonly signature: Uint8Array }[]) =>
  signatures.some(({ signature }) => isSm2Signature(signature));

/** The schemes that a rules version accepts, starting with the default. */
export const signatureSchemes = (rules: number): readonly SignatureScheme[] =>
  hasSm2Keys(rules) ? ["ed25519", "sm2"] : ["ed25519"];

/** Whether the signature has the length of a scheme that these rules accept. */
export const fitsRules = ({ length }: Uint8Array, rules: number) =>
  signatureSchemes(rules).some((scheme) => signatureBytes[scheme] === length);
