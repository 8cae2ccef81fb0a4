import { publicKey, type Signer } from "../src/index.ts";

/** An asynchronous signer with an unextractable copy of the key. */
export async function webCryptoSigner(seed: Uint8Array): Promise<Signer> {
  const encoded = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64url");
  const jwk = { kty: "OKP", crv: "Ed25519", d: encoded(seed), x: encoded(publicKey(seed)) };
  const key = await crypto.subtle.importKey("jwk", jwk, "Ed25519", false, ["sign"]);
  return { publicKey: publicKey(seed), sign: (message) => crypto.subtle.sign("Ed25519", key, message) };
}
