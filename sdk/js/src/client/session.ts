// Sessions: with one, a node answers what only parties may read. Whoever holds a key signs the node's challenge with it,
// together with the address that was opened, so that no other server can pass the challenge on.
import { bigEndian, bytesOf, concatBytes, fromHex, toHex } from "../crypto/bytes.ts";
import { publicKey, type SigningKey, signWithKey } from "../records/signer.ts";
import { LedgerError } from "../values/problem.ts";
import type { Answer } from "./answers.ts";
import { ask, type LedgerNode } from "./node.ts";

export interface Session extends LedgerNode {
  token: string;
  /** The organisation of the key. */
  oid: string;
  expiresMs: bigint;
}

const renewalMs = 50 * 60_000; // of a token's hour

/**
 * With `chainId`, only at a node of that chain. Until closeSession(), requests use the key to replace a token that is
 * about to expire or that the node has lost. A copy of the session does not.
 */
export async function openSession(
  node: LedgerNode,
  signingKey: SigningKey,
  chainId?: Uint8Array,
): Promise<Session> {
  const session = await signIn(node, signingKey, chainId);
  let openedMs = Date.now();
  let renewal: Promise<void> | undefined;
  const replaceToken = async () => {
    // After a failure, the request reports the node's own answer.
    const renewed = await signIn(session, signingKey, chainId).catch(() => undefined);
    if (renewed) openedMs = Date.now();
    Object.assign(session, renewed);
    renewal = undefined;
  };
  const renew = async (rejected?: string) => {
    if (rejected === session.token || Date.now() >= openedMs + renewalMs) renewal ??= replaceToken();
    await renewal;
  };
  const reopen = (other: LedgerNode) => signIn(other, signingKey, chainId);
  // Not enumerable, so that a session can be cloned and stored.
  return Object.defineProperties(session, {
    renew: { value: renew, configurable: true },
    reopen: { value: reopen, configurable: true },
  });
}

async function signIn(
  { renew: _, ...node }: LedgerNode,
  signingKey: SigningKey,
  chainId?: Uint8Array,
): Promise<Session> {
  const challenge = await ask<Answer<"getChallenge">>(node, "/v1/session/challenge");
  const { origin } = new URL(node.url);
  const { version = "" } = challenge.version ? challenge : await ask<Answer<"getStatus">>(node, "/v1/status");
  if (/^0\.[1-4]\./.test(version))
    throw new LedgerError(
      "E_UNAVAILABLE",
      `${origin} runs version ${version}, which is too old; upgrade it, or use another node`,
    );
  if (challenge.origin !== origin) {
    const detail = `${origin} was opened, but it asks for a signature for ${challenge.origin}: nothing was signed`;
    throw new LedgerError("E_SESSION", detail, "origin");
  }
  const chain = fromHex(challenge.chain_id, 32);
  const nonce = fromHex(challenge.nonce, 32);
  if (!chain || !nonce || !/^\d{1,18}$/.test(challenge.expires_ms))
    throw new LedgerError("E_SESSION", `${origin} asks for a signature in no known form`);
  if (chainId && toHex(chainId) !== challenge.chain_id) {
    throw new LedgerError("E_CHAIN", `${origin} is a node of another chain: nothing was signed`, "chain_id");
  }
  const key = toHex(publicKey(signingKey));
  const statement = sessionStatement(chain, origin, nonce, BigInt(challenge.expires_ms));
  const answer = await ask<Answer<"openSession">>(node, "/v1/session", {
    method: "POST",
    body: {
      key,
      nonce: challenge.nonce,
      expires_ms: challenge.expires_ms,
      origin,
      signature: toHex(await signWithKey(statement, signingKey)),
    },
  });
  return { ...node, token: answer.token, oid: answer.oid, expiresMs: BigInt(answer.expires_ms) };
}

function sessionStatement(
  chain: Uint8Array,
  origin: string,
  nonce: Uint8Array,
  expiresMs: bigint,
): Uint8Array {
  const address = bytesOf(origin);
  return concatBytes(
    bytesOf("circula/v1/session\n"),
    chain,
    bigEndian(address.length, 2),
    address,
    nonce,
    bigEndian(expiresMs, 8),
  );
}
