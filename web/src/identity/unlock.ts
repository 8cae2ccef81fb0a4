// Decrypts key files, and checks them against the ledger.

import { closeSession, openSession, portalToken, toHex } from "circula";
import { fromHex } from "circula/internal";
import { to } from "../address.ts";
import { ApiProblem, anonymousNode, answerTimeoutMs, ask, hasCode, problemOf } from "../api.ts";
import type { Status, Who } from "../api_types.ts";
import { pageError } from "../components/errors/explain.ts";
import { authenticateConnection, pinnedChainId, portalUrls } from "../connection.ts";
import { subjectFields } from "../ledger/queries.ts";
import { renewSession, sessionToken, startSession, storePortalTokens, type Tokens } from "../session.ts";
import { moment } from "../time.ts";
import { InputError } from "./input.ts";
import { decryptKeys, type KeyFile } from "./key_files.ts";
import {
  addKeys,
  holdNewKeys,
  lockKeys,
  type NewKey,
  sessionKey,
  type UnlockedKey,
  unlockedKeys,
} from "./keys.ts";
import { type KeyState, keyStatus } from "./registered.ts";
import { confirmed } from "./site/device.ts";
import { words } from "./words.ts";

interface Checked {
  /** All of one organisation. */
  readonly active: readonly UnlockedKey[];
  readonly unregistered: readonly NewKey[];
}

/** If the only file is the backup of an application that is not approved, opens that application instead. */
export function signIn(files: readonly KeyFile[], passphrase: string): Promise<void> {
  return withKeys(files, passphrase, async (checked) => {
    if (files.length > 1 || checked.active.length > 0 || !checked.unregistered[0]?.application)
      return start(checked);
    holdNewKeys(checked.unregistered);
    location.assign(to("join"));
  });
}

/** Adds keys of the organisation that is signed in. */
export function unlock(files: readonly KeyFile[], passphrase: string): Promise<void> {
  return withKeys(files, passphrase, add);
}

/** Like signIn() and unlock(), for keys in memory that the ledger has registered since. */
export const signInWith = async (keys: readonly NewKey[]) => start(await check(copied(keys)));
export const unlockRegistered = async (keys: readonly NewKey[]) => add(await check(copied(keys)));

/** Signing in erases the keys that were held before. */
const copied = (keys: readonly NewKey[]) => keys.map((key) => ({ ...key, seed: key.seed.slice() }));

async function start(checked: Checked): Promise<void> {
  const tokens = await firstOf(checked).openSession();
  lockKeys();
  keep(checked, true);
  startSession(tokens);
}

async function add(checked: Checked): Promise<void> {
  const first = firstOf(checked);
  const who = await ask<Who>("/v1/whoami").catch(ignoring("E_SESSION"));
  const { oid } = who ?? unlockedKeys()[0] ?? first;
  if (oid !== first.oid) throw new InputError("keys", words().otherOrganisation(first.fileName));
  // A sign-in link has the tokens of an audit key, which cannot upload the documents of a draft.
  if (who?.usage === "audit") storePortalTokens(await first.portalTokens());
  keep(checked, false);
  if (!who) await renewSession();
}

function keep(checked: Checked, hasNewSession: boolean): void {
  const { oid } = firstOf(checked);
  if (checked.unregistered.length > 0) holdNewKeys(checked.unregistered.map((key) => ({ ...key, oid })));
  addKeys(checked.active, hasNewSession);
}

function firstOf({ active, unregistered: [unknown] }: Checked): UnlockedKey {
  const first = sessionKey(active);
  if (first) return first;
  throw new InputError("keys", unknown ? words().unknownKey(unknown.fileName) : words().noFile);
}

/** Unlocks all files or none. */
async function withKeys(
  files: readonly KeyFile[],
  passphrase: string,
  accept: (checked: Checked) => Promise<void>,
): Promise<void> {
  const opened: NewKey[] = [];
  try {
    for (const file of files) opened.push(...(await decryptKeys(file, passphrase)));
    await accept(await check(opened));
  } catch (fault) {
    for (const { seed } of opened) seed.fill(0);
    throw fault;
  }
}

async function check(opened: readonly NewKey[]): Promise<Checked> {
  if (opened.length > 0 && !authenticateConnection(opened.map(({ seed }) => seed)))
    throw new InputError("keys", words().unsealedSettings);
  const status = await ask<Status>("/v1/status");
  const active: UnlockedKey[] = [];
  const unregistered = new Map<string, NewKey>();
  const unusable: [NewKey, string][] = [];
  for (const key of opened) {
    const state = await subjectFields<KeyState>(`key/${key.key}`);
    const fault = state && faultOf(key.fileName, state, Number(status.ledger_time_ms));
    if (fault) unusable.push([key, fault]);
    else if (state) active.push(unlockedKey(key, state, status));
    else unregistered.set(key.key, key);
  }
  for (const [{ fileName, seed }, fault] of unusable) {
    // A backup remains usable after one of its keys has been replaced.
    if (!active.some((key) => key.fileName === fileName)) throw new InputError("keys", fault);
    seed.fill(0);
  }
  const [first] = active;
  const other = active.find(({ oid }) => oid !== first?.oid);
  if (first && other)
    throw new InputError("keys", words().mixedOrganisations(first.fileName, other.fileName));
  return { active, unregistered: [...unregistered.values()] };
}

function faultOf(fileName: string, state: KeyState, nowMs: number): string | undefined {
  const say = words();
  const status = keyStatus(state, nowMs);
  if (status === "waiting") return say.waitingKey(fileName, moment(Number(state.not_before_s) * 1000));
  return { revoked: say.revokedKey(fileName), expired: say.expiredKey(fileName), active: undefined }[status];
}

function unlockedKey({ key, seed, fileName }: NewKey, { oid, usage }: KeyState, status: Status): UnlockedKey {
  const chain = pinnedChainId() ?? status.chain_id;
  let isErased = false;
  return {
    key,
    oid,
    usage,
    fileName,
    seedFor(chainId) {
      if (toHex(chainId) !== chain) throw pageError("E_CHAIN", words().otherChain);
      if (isErased) throw pageError("E_KEY_FILE", words().locked(fileName));
      return seed;
    },
    portalTokens: () => portalTokens(seed, status),
    openSession: () => openTokens(seed, status),
    erase() {
      isErased = true;
      seed.fill(0);
    },
  };
}

const portalTokens = (seed: Uint8Array, status: Status) =>
  Promise.all(portalUrls(status).map((url) => portalToken(url, seed, undefined, confirmed.portalS)));

export async function openTokens(seed: Uint8Array, status: Status): Promise<Tokens> {
  const portals = await portalTokens(seed, status);
  return { node: await replaceSession(seed, pinnedChainId() ?? status.chain_id), portals };
}

async function replaceSession(seed: Uint8Array, chain: string): Promise<string> {
  const node = anonymousNode();
  const previous = sessionToken();
  const signal = AbortSignal.timeout(answerTimeoutMs);
  const session = await openSession({ ...node, signal }, seed, fromHex(chain, 32)).catch((fault) => {
    if (fault.code === "E_CHAIN") throw new InputError("keys", words().otherChain);
    if (fault.code === "E_SESSION") throw new InputError("keys", words().badChallenge);
    throw new ApiProblem(problemOf(fault));
  });
  if (previous) {
    // Sign-out closes only the newest session. The delay lets requests with the previous token finish.
    const close = () => closeSession({ ...node, token: previous }).catch(() => undefined);
    setTimeout(close, answerTimeoutMs);
  }
  return session.token;
}

function ignoring(code: string) {
  return (fault: unknown): undefined => {
    if (!hasCode(fault, code)) throw fault;
  };
}
