// Access tokens: JWTs that the recipient of data signs with its own ledger key, and sends to the provider's connector.
import { base64urlnopad } from "@scure/base";
import { bytesOf, toHex } from "../crypto/bytes.ts";
import { publicKey, type SigningKey, signWithKey } from "../records/signer.ts";
import { parseObjectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";

export interface Recipient {
  readonly chainId: Uint8Array;
  /** The full id of a contract ("ct-…"), a standalone licence ("gr-…") or a sharing request ("sh-…"). */
  readonly subject: string;
  /** Any active key of the recipient, except an audit key. */
  readonly key: SigningKey;
}

/** The longest lifetime of each scope, in seconds. */
export const tokenLifetimes = { access: 366 * 86_400, link: 86_400, revoke: 300 } as const;

/** The wall clock, which tokens use even on a chain with a scripted clock. */
export const nowSeconds = () => Math.floor(Date.now() / 1000);

export function parseSubject(subject: string) {
  const { kind, id } = parseObjectId(subject);
  if (kind === "contract" || kind === "grant" || kind === "share") return { kind, id };
  throw new LedgerError("E_USAGE", `expected an id that starts with ct-, gr- or sh-, found "${subject}"`);
}

/** An API key, for `Authorization: Bearer`. It is valid for the subject's files and for its API. */
export function accessToken(recipient: Recipient, lifetimeSeconds: number): Promise<string> {
  return signToken(recipient, "access", lifetimeSeconds);
}

const encodePart = (json: object) => base64urlnopad.encode(bytesOf(JSON.stringify(json)));

export async function signToken(
  { chainId, subject, key }: Recipient,
  scope: keyof typeof tokenLifetimes,
  lifetimeSeconds: number,
  before?: number,
): Promise<string> {
  parseSubject(subject);
  if (chainId.length !== 32)
    throw new LedgerError("E_USAGE", `the chain id must be 32 bytes, not ${chainId.length}`);
  const most = tokenLifetimes[scope];
  if (!Number.isInteger(lifetimeSeconds) || lifetimeSeconds < 1 || lifetimeSeconds > most)
    throw new LedgerError(
      "E_USAGE",
      `the lifetime must be a whole number of seconds from 1 to ${most}, not ${lifetimeSeconds}`,
    );
  const iat = nowSeconds();
  const header = { alg: "EdDSA", typ: "circula-access+jwt", kid: toHex(publicKey(key)) };
  const claims = { aud: toHex(chainId), sub: subject, scope, iat, exp: iat + lifetimeSeconds, before };
  const signed = `${encodePart(header)}.${encodePart(claims)}`;
  return `${signed}.${base64urlnopad.encode(await signWithKey(bytesOf(signed), key))}`;
}
