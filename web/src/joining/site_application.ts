// Creates a site account together with its application, and registers its keys after approval.

import { ApprovalPolicy, buildRecord, type Json, Key, newSeed, signDraft } from "circula";
import { fromView, hasApprovalPolicies, newDraft, sealDraft } from "circula/internal";
import { ApiProblem } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";
import { bytesOf } from "../draft/context.ts";
import { send } from "../draft/outbox.ts";
import { InputError } from "../identity/input.ts";
import type { NewKey } from "../identity/keys.ts";
import { organisationKeys } from "../identity/registered.ts";
import { accountKey, rememberDevice, type Vault } from "../identity/site/account.ts";
import { seal } from "../identity/site/sealing.ts";
import { words } from "../identity/site/words.ts";
import { ledgerTime, rulesInForce } from "../ledger/queries.ts";
import type { Portal } from "../portal/client.ts";
import { type Application, keyChanges } from "./application.ts";
import type { Entries } from "./entries.ts";
import { sendApplication } from "./send.ts";

const lifetimeMs = 3_600_000n;

export const newAccountKey = ({ site }: Portal, usage: string) =>
  accountKey({ usage, seed: newSeed(site?.scheme) });

/** The first of the keys applies. An officer key stays out of the stored vault. */
export async function applyWithAccount(portal: Portal, entries: Entries, { access, password, keys }: Vault) {
  const vault = await seal(
    keys.filter(({ usage }) => usage !== "officer"),
    password,
  );
  await rememberDevice(keys, (device) =>
    sendApplication(portal, entries, keys, { account: { ...access, ...device, vault } }),
  );
}

/** Signs only what the ledger still lacks, so it can be repeated after any failure. */
export async function registerKeys(portal: Portal, application: Application, officer: NewKey): Promise<void> {
  const { signal } = new AbortController();
  const [registered, nowMs, rules] = await Promise.all([
    organisationKeys(application.oid, signal),
    ledgerTime(signal),
    rulesInForce(signal),
  ]);
  if (!registered.some(({ key, status }) => key === officer.key && status === "active"))
    throw new InputError("keys", words().otherRecoveryCode);
  const head = {
    author: bytesOf(officer.key),
    createdAtMs: BigInt(nowMs),
    expiresAtMs: BigInt(nowMs) + lifetimeMs,
  };
  const records = keyChanges(application, registered).map((fields) =>
    buildRecord(Key, fromView(Key, fields as Json), head),
  );
  if (records.length === 0) return;
  // With this policy, a guessed password cannot send money to a new bank account.
  if (application.kind === "join" && registered.length === 1 && hasApprovalPolicies(rules))
    records.unshift(
      buildRecord(ApprovalPolicy, { set: { currency: "CNY", registered_payouts_only: true } }, head),
    );
  const envelope = sealDraft(signDraft(newDraft(bytesOf(portal.chain_id), records), officer.seed));
  const refused = (await send(envelope, signal, () => undefined)).find(({ code }) => code !== "E_OK");
  if (refused)
    throw new ApiProblem({ ...refused, status: 0, title: words().notRegistered } as ProblemDetails);
}
