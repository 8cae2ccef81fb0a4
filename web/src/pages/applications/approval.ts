// The records that approve an application, and the reasons for caution.

import { type Shape, toHex, verifyPossession } from "circula";
import { bytesOf, signingContext } from "../../draft/context.ts";
import type { DraftInput, NewRecord } from "../../draft/new_record.ts";
import { pendingRequests } from "../../draft/requests.ts";
import type { Demand } from "../../draft/signing_keys.ts";
import { organisationKeys, type RegisteredKey } from "../../identity/registered.ts";
import { isInRole, roleNames } from "../../identity/roles.ts";
import {
  type Application,
  applicationPath,
  confirmationCode,
  findOrganisation,
  keyChanges,
} from "../../joining/application.ts";
import { loadQueue } from "../../joining/application_queue.ts";
import { askPortal } from "../../portal/client.ts";

export async function loadApplication(id: string, oid: string, signal: AbortSignal) {
  const [{ portal, applications }, { chainId, hasInbox }] = await Promise.all([
    loadQueue(oid, signal),
    signingContext(signal),
  ]);
  if (!portal) return null;
  const application = await askPortal<Application>(portal, applicationPath(id), { signal });
  const key = application.keys[0].public_key;
  const [member, requests, registered] = await Promise.all([
    findOrganisation(application.oid, signal),
    hasInbox ? pendingRequests(oid, signal) : [],
    application.kind === "key" ? organisationKeys(application.oid, signal) : [],
  ]);
  const isDuplicate = (other: Application) =>
    confirmationCode(other) === confirmationCode(application) ||
    (other.oid === application.oid && other.kind === application.kind && other.kind !== "key");
  return {
    portal,
    application,
    registered,
    isProven:
      key === id &&
      application.keys.every(({ public_key, possession }) =>
        verifyPossession(chainId, application.oid, bytesOf(public_key), bytesOf(possession)),
      ),
    isTaken: application.kind === "join" && Boolean(member),
    duplicates: applications.filter((other) => other.id !== id && isDuplicate(other)),
    /** An open signature request that contains the key. */
    request: requests.find(({ record }) => toHex(record.bytes).includes(key))?.id,
  };
}

/**
 * `choice` is a site account's role, the key that a new one replaces, or the institution that also signs a recovery. It can
 * be empty.
 */
export function approvalOf(
  { application, registered }: { application: Application; registered: readonly RegisteredKey[] },
  by: string,
  choice: string,
): DraftInput {
  const { kind, oid, profile, licence, keys } = application;
  const { public_key, possession } = keys[0];
  if (kind === "join") {
    const { kinds, name, region, industry } = profile ?? {};
    const digest = licence && { licence: { suite: 1, digest: licence.digest } };
    const register = {
      oid,
      kinds,
      profile: { name, region, industry, ...digest },
      first_key: public_key,
      possession,
    };
    return { by, records: [{ body: "Org", fields: { register } as Shape<"Org"> }] };
  }
  const record = (fields: object): NewRecord => ({ body: "Key", fields });
  if (kind === "key") {
    const revokes = [choice, ...(application.revokes ?? [])];
    const role = roleNames.find((one) => one === choice);
    const further = keys.slice(1).filter(({ usage }) => !role || isInRole(role, usage));
    const granted = { ...application, keys: [keys[0], ...further] as const, revokes };
    return { by, records: keyChanges(granted, registered).map(record) };
  }
  // A dry run names neither requirement.
  const officers = (of: string, count: number): Demand => ({ oid: of, usages: ["officer"], count });
  const signers = [officers(by, 2), ...(choice ? [officers(choice, 1)] : [])];
  return { by, records: [record({ recover: { oid, public_key, possession } })], signers };
}
