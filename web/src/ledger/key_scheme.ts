import type { SignatureScheme } from "circula";

/** The state of an Ed25519 key specifies no scheme. */
export const schemeOf = (state: object): SignatureScheme =>
  "scheme" in state && state.scheme === "sm2" ? "sm2" : "ed25519";
