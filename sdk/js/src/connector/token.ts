// Access tokens: JWTs that the recipient of data signs with its own ledger key, and sends to the provider's connector.
import { signJwt, validity } from "../client/jwt.ts";
import { toHex } from "../crypto/bytes.ts";
import type { SigningKey } from "../records/signer.ts";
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
const lifetimes = { ...tokenLifetimes, keys: 300 };

export function parseSubject(subject: string) {
  const { kind, id } = parseObjectId(subject);
  if (kind === "contract" || kind === "grant" || kind === "share") return { kind, id };
  throw new LedgerError("E_USAGE", `expected an id that starts with ct-, gr- or sh-, found "${subject}"`);
}

/** An API key, for `Authorization: Bearer`. It is valid for the subject's files and for its API. */
export function accessToken(recipient: Recipient, lifetimeSeconds: number): Promise<string> {
  return signToken(recipient, "access", lifetimeSeconds);
}

export async function signToken(
  { chainId, subject, key }: Recipient,
  scope: keyof typeof lifetimes,
  lifetimeSeconds: number,
  claims: { before?: number; jti?: string; name?: string } = {},
): Promise<string> {
  parseSubject(subject);
  if (chainId.length !== 32)
    throw new LedgerError("E_USAGE", `the chain id must be 32 bytes, not ${chainId.length}`);
  const valid = validity(lifetimeSeconds, lifetimes[scope]);
  return signJwt(
    "circula-access+jwt",
    { aud: toHex(chainId), sub: subject, scope, ...valid, ...claims },
    key,
  );
}
