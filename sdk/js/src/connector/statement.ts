// `.revision`, the JWT with which a seller commits to a revision of a folder and to all earlier ones.
import { signJwt } from "../client/jwt.ts";
import type { LedgerNode } from "../client/node.ts";
import { proveSubject } from "../client/proven_subject.ts";
import { bytesOf, fromBase64Url, fromHex, textOf, toHex } from "../crypto/bytes.ts";
import { orUndefined } from "../crypto/fault.ts";
import { isMemberSignature } from "../crypto/member_signature.ts";
import { isSm2Signature } from "../crypto/scheme.ts";
import { KeyState } from "../generated/messages.ts";
import { contentAs } from "../proof/subject.ts";
import type { SigningKey } from "../records/signer.ts";
import { LedgerError } from "../values/problem.ts";
import { textDigest } from "./folder_list.ts";

interface Claims {
  readonly aud: string;
  readonly sub: string;
  readonly version: number;
  readonly n: number;
  readonly previous?: string | undefined;
  readonly sums: string;
  readonly files: number;
  readonly bytes: number;
  readonly iat: number;
  readonly publisher?: string | undefined;
  readonly hidden?: number | undefined;
}

export interface Statement extends Claims {
  /** The SHA-256 of the JWT, which a delivery and the next statement record. */
  readonly digest: string;
  /** The public key that signed it, in hex. */
  readonly key: string;
}

const type = "circula-revision+jwt";

export const isCount = (value: unknown) => Number.isSafeInteger(value) && Number(value) >= 0;
const isHash = (value: unknown) => typeof value === "string" && fromHex(value, 32) !== undefined;

const decodePart = (part: string) =>
  orUndefined(() => JSON.parse(textOf(fromBase64Url(part) ?? new Uint8Array()) ?? "")) ?? {};

const areClaims = ({ sub, version, n, previous, sums, files, bytes, iat, publisher }: Claims) =>
  typeof sub === "string" &&
  [version, n, files, bytes, iat].every(isCount) &&
  (n === 1 ? previous === undefined : isHash(previous)) &&
  isHash(sums) &&
  (publisher === undefined || isHash(publisher));

export const signStatement = (claims: Claims, key: SigningKey) =>
  signJwt(type, { ...claims, jti: toHex(crypto.getRandomValues(new Uint8Array(16))) }, key);

/** Checks the form, the chain and the signature, but not who owns the key. Throws E_PROOF. */
export function readStatement(jwt: string, chainId: Uint8Array): Statement {
  const [header = "", payload = "", encoded = "", ...rest] = jwt.split(".");
  const { alg, typ, kid } = decodePart(header);
  const claims = decodePart(payload);
  const key = isHash(kid) && fromHex(kid);
  const signature = fromBase64Url(encoded);
  const isValid =
    rest.length === 0 &&
    typ === type &&
    key &&
    signature &&
    (isSm2Signature(signature) ? ["SM2"] : ["EdDSA", "Ed25519"]).includes(alg) &&
    claims.aud === toHex(chainId) &&
    areClaims(claims) &&
    isMemberSignature(signature, bytesOf(`${header}.${payload}`), key);
  if (isValid) return { ...claims, digest: textDigest(jwt), key: kid };
  throw new LedgerError(
    "E_PROOF",
    "the connector's statement of a revision is malformed, wrongly signed or for another chain; tell its operator",
  );
}

/** The proven organisation of a key that can sign statements. A statement outlives its key's revocation. */
export async function publisherOf(node: LedgerNode, policy: string, key: string) {
  const { value } = (await proveSubject(node, policy, `key/${key}`, { ask: "value" })).facts;
  const state = value && contentAs(KeyState, value.content);
  return state && ["officer", "cdo", "system"].includes(state.usage) ? state.oid : undefined;
}
