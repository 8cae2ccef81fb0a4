// An application for a key, as the portal stores it (docs/reference/portal.md).

import { sha256 } from "@noble/hashes/sha2.js";
import { type Shape, toHex } from "circula";
import { isCurrent, type RegisteredKey } from "../identity/registered.ts";
import { subjectFields } from "../ledger/queries.ts";
import type { Application as Stored } from "../portal/types.ts";

export interface Application extends Omit<Stored, "keys"> {
  readonly keys: readonly [Stored["keys"][number], ...Stored["keys"]];
}

/** The roles that an applicant can choose, in the order that ORG `register` requires. */
export const roles = ["provider", "buyer", "merchant", "assessor", "broker", "department"] as const;

export const applicationPath = (id: string) => `/v1/applications/${encodeURIComponent(id)}`;

interface CodedKey {
  readonly public_key: string;
  readonly usage?: string;
}

/**
 * Both sides compute the code from all keys that an approval registers. If the portal supplied it, the portal could
 * substitute or add a key of its own.
 */
export function confirmationCode({
  kind,
  keys,
}: {
  kind: Application["kind"];
  keys: readonly [CodedKey, ...CodedKey[]];
}): string {
  const all = keys.map(({ public_key, usage }) => `${usage} ${public_key}`).join("\n");
  const hex =
    kind === "key" && keys.length > 1 ? toHex(sha256(new TextEncoder().encode(all))) : keys[0].public_key;
  return hex
    .slice(0, 16)
    .toUpperCase()
    .replaceAll(/.{4}(?!$)/g, "$& ");
}

/** The additions and revocations of keys that the application still needs. */
export function keyChanges({ keys, revokes = [] }: Application, registered: readonly RegisteredKey[]) {
  const added = keys.filter(({ public_key }) => !registered.some(({ key }) => key === public_key));
  const revoked = registered.filter((one) => revokes.includes(one.key) && isCurrent(one));
  return [
    ...added.map(({ public_key, usage, possession }) => ({ add: { public_key, usage, possession } })),
    ...revoked.map(({ key }) => ({ revoke: { public_key: key } })),
  ];
}

export const findOrganisation = (oid: string, signal?: AbortSignal) =>
  subjectFields<Shape<"OrgState">>(`org/${encodeURIComponent(oid)}`, signal);

export const byteLength = (text: string) => new TextEncoder().encode(text).length;
