// API keys that the connector lists by name, and can revoke singly.
import { toHex } from "../crypto/bytes.ts";
import { askConnector, type ConnectorClient, requestSeconds } from "./client.ts";
import { noConnector } from "./request.ts";
import { signToken } from "./token.ts";

/** As reported by the connector, unverified. */
export interface NamedKey {
  readonly id: string;
  readonly name: string;
  readonly issued_s: string;
  readonly expires_s: string;
  /** The public key that signed it, in hex. Revoking that key ends this one. */
  readonly signer?: string;
}

/** Returns the API key. `name` has up to 60 bytes. */
export async function createKey(
  client: ConnectorClient,
  name: string,
  lifetimeSeconds: number,
): Promise<string> {
  const jti = toHex(crypto.getRandomValues(new Uint8Array(16)));
  const key = await signToken(client, "access", lifetimeSeconds, { jti, name });
  const answer = await askConnector<{ id?: unknown }>(client, key, "/v1/keys", { method: "POST" });
  if (answer?.id !== jti) throw noConnector(client.url);
  return key;
}

const isNamedKey = (key: Partial<NamedKey> | null) =>
  [key?.id, key?.name, key?.issued_s, key?.expires_s].every((field) => typeof field === "string");

async function keysAfter(client: ConnectorClient, path: string, question?: { method: "DELETE" }) {
  const token = await signToken(client, "keys", requestSeconds);
  const keys = (await askConnector<{ keys?: NamedKey[] }>(client, token, path, question))?.keys;
  if (Array.isArray(keys) && keys.every(isNamedKey)) return keys;
  throw noConnector(client.url);
}

/** The named keys that have neither expired nor been revoked, oldest first. */
export const listKeys = (client: ConnectorClient): Promise<NamedKey[]> => keysAfter(client, "/v1/keys");

/** Returns the remaining keys. */
export const revokeKey = (client: ConnectorClient, id: string): Promise<NamedKey[]> =>
  keysAfter(client, `/v1/keys/${encodeURIComponent(id)}`, { method: "DELETE" });
