// Tokens through an independent JWT library.
import { base64url, importJWK, type JWTPayload, jwtVerify, SignJWT } from "jose";
import { fromHex, toHex } from "../../src/crypto/bytes.ts";
import type { Signer } from "../client/rehearsal.ts";

const typ = "circula-access+jwt";
const jwkOf = (key: Uint8Array = new Uint8Array()) => ({
  kty: "OKP",
  crv: "Ed25519",
  x: base64url.encode(key),
});

export const verifyWithJose = (token: string, chainId: Uint8Array) =>
  jwtVerify(token, ({ kid = "" }) => importJWK(jwkOf(fromHex(kid, 32)), "EdDSA"), {
    algorithms: ["EdDSA"],
    typ,
    audience: toHex(chainId),
    requiredClaims: ["sub", "scope", "iat", "exp"],
  });

export async function signWithJose({ seed, key }: Signer, claims: JWTPayload): Promise<string> {
  return new SignJWT(claims)
    .setProtectedHeader({ alg: "EdDSA", typ, kid: toHex(key) })
    .sign(await importJWK({ ...jwkOf(key), d: base64url.encode(seed) }, "EdDSA"));
}
