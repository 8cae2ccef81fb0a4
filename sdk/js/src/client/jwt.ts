// JWTs signed with a ledger key, as connectors and portals accept them.
import { base64urlnopad } from "@scure/base";
import { bytesOf, toHex } from "../crypto/bytes.ts";
import { keyScheme, publicKey, type SigningKey, signWithKey } from "../records/signer.ts";
import { LedgerError } from "../values/problem.ts";

/** The wall clock, which tokens use even on a chain with a scripted clock. */
export const nowSeconds = () => Math.floor(Date.now() / 1000);

/** The claims `iat` and `exp` of a token that is valid from now. */
export function validity(
  lifetimeSeconds: number,
  maxSeconds: number,
  earliestS = 0,
): { iat: number; exp: number } {
  if (!Number.isInteger(lifetimeSeconds) || lifetimeSeconds < 1 || lifetimeSeconds > maxSeconds)
    throw new LedgerError(
      "E_USAGE",
      `the lifetime must be a whole number of seconds from 1 to ${maxSeconds}, not ${lifetimeSeconds}`,
    );
  const iat = Math.max(nowSeconds(), earliestS);
  return { iat, exp: iat + lifetimeSeconds };
}

const algorithms = { ed25519: "EdDSA", sm2: "SM2" };

const encodePart = (json: object) => base64urlnopad.encode(bytesOf(JSON.stringify(json)));

export async function signJwt(typ: string, claims: object, key: SigningKey): Promise<string> {
  const signed = `${encodePart({ alg: algorithms[keyScheme(key)], typ, kid: toHex(publicKey(key)) })}.${encodePart(claims)}`;
  return `${signed}.${base64urlnopad.encode(await signWithKey(bytesOf(signed), key))}`;
}
