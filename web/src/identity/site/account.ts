// Signs in to a site account, and opens its keys. It loads on demand, because it needs the signature libraries.

import { closeSession, publicKey, request, toHex } from "circula";
import { ApiProblem, answerTimeoutMs, ask, hasCode, thisNode } from "../../api.ts";
import type { Status } from "../../api_types.ts";
import { deviceName } from "../../browser.ts";
import { subjectsWithIds } from "../../ledger/queries.ts";
import { portalFault } from "../../portal/client.ts";
import type { NewDevice, SiteSession } from "../../portal/types.ts";
import {
  expireSession,
  renewSessionByDevice,
  sessionToken,
  startSession,
  type Tokens,
} from "../../session.ts";
import { InputError } from "../input.ts";
import { lockKeys, type NewKey, unlockedKeys } from "../keys.ts";
import { type KeyState, keyStatus } from "../registered.ts";
import { openTokens, signInWith, unlockRegistered } from "../unlock.ts";
import { account, confirmed, deviceItem, deviceSecret, setAccount } from "./device.ts";
import { recoverySeed } from "./recovery_code.ts";
import {
  type Credential,
  deviceCredential,
  newSecret,
  passwordCredential,
  type StoredKey,
  seal,
  unseal,
} from "./sealing.ts";
import { words } from "./words.ts";

/** A browser that may try a password: it is remembered, or has entered the code that was sent to `mail`. */
export type Visitor = Readonly<Record<"device" | "mail" | "salt", string>>;

export interface Vault {
  /** Authorises requests. */
  readonly access: Readonly<Record<"device" | "proof", string>>;
  readonly password: Credential;
  readonly keys: readonly NewKey[];
}

export async function askSite<Answer>(
  route: string,
  body: { device?: string; [name: string]: unknown },
  signal = AbortSignal.timeout(answerTimeoutMs),
): Promise<Answer> {
  const server = { url: location.origin, signal };
  try {
    const response = await request(server, `/v1/site/${route}`, { method: "POST", body });
    return response.status === 204 ? (undefined as Answer) : await response.json();
  } catch (thrown) {
    const fault = portalFault(thrown as Error);
    const { code, fields: [field] = [] } = fault.problem;
    const isOwn = body.device === ownDevice()?.token;
    if (code === "E_REQUEST" && field === "code") throw new InputError("code", words().wrongCode);
    if (code === "E_REQUEST" && field === "proof")
      throw new InputError("password", isOwn ? words().wrongPassword : words().wrongPasswordOrMail);
    if (code === "E_SESSION" && isOwn && route === "session") forgetDevice();
    throw fault;
  }
}

export function ownDevice(): Credential | undefined {
  const secret = deviceSecret();
  return secret ? deviceCredential(secret) : undefined;
}

export const accountKey = ({ usage, seed }: StoredKey): NewKey => ({
  key: toHex(publicKey(seed)),
  seed,
  usage,
  fileName: usage === "officer" ? words().recoveryCode : words().account,
});

export function recoveryKey(typed: string): NewKey {
  const seed = recoverySeed(typed);
  if (!seed) throw new InputError("code", words().mistypedRecoveryCode);
  return accountKey({ usage: "officer", seed });
}

/** Fetched for each use, so that removing a device also stops its open tabs. */
export async function readDevice() {
  const device = ownDevice();
  if (!device) throw new ApiProblem({ code: "E_SESSION", status: 401, title: "Sign-in required" });
  const { device_keys, ...session } = await askSite<SiteSession>("session", { device: device.token });
  Object.assign(confirmed, { portalS: session.time_s, ownMs: Date.now() });
  const keys = await unseal(device_keys, device);
  return { session, keys, system: keys.find(({ usage }) => usage === "system")?.seed };
}

const watchMs = 15_000;
const unconfirmedMs = 45_000;
let watcher: ReturnType<typeof setInterval> | undefined;

/** Locks the keys of a removed device, and of one that is kept from asking. */
function watchDevice(): void {
  if (unlockedKeys().length === 0 || !deviceSecret()) return;
  const lockIfOverdue = () => Date.now() - confirmed.ownMs > unconfirmedMs && lockKeys();
  readDevice().catch(lockIfOverdue);
  setTimeout(lockIfOverdue, watchMs / 2);
}

async function deviceTokens(): Promise<Tokens | undefined> {
  const [{ system }, status] = await Promise.all([readDevice(), ask<Status>("/v1/status")]);
  return system && openTokens(system, status);
}

/** Loads this browser's account, and signs in if that needs no password. */
export async function resume(): Promise<void> {
  const [{ session, keys, system }, status] = await Promise.all([readDevice(), ask<Status>("/v1/status")]);
  const ids = session.keys.map(({ public_key }) => public_key);
  const registered = await subjectsWithIds<KeyState>("key", ids);
  const valid = registered.filter(
    ({ fields }) =>
      fields.oid === session.oid && keyStatus(fields, Number(status.ledger_time_ms)) === "active",
  );
  const active = session.keys.filter(({ public_key }) => valid.some(({ id }) => id === public_key));
  // A colleague's role can leave the later keys unregistered.
  const required = session.application?.kind === "join" ? ids : ids.slice(0, 1);
  const isReady =
    required.every((key) => registered.some(({ id }) => id === key)) &&
    !keys.some(({ usage }) => usage === "officer");
  const signsIn = isReady && system && active.some(({ usage }) => usage === "system");
  clearInterval(watcher);
  watcher = setInterval(watchDevice, watchMs);
  renewSessionByDevice(signsIn ? deviceTokens : undefined);
  if (signsIn && !sessionToken()) startSession(await openTokens(system, status));
  setAccount({ ...session, active, isReady, isClerk: !session.keys.some(({ usage }) => usage === "system") });
}

function endSession(): void {
  renewSessionByDevice(undefined);
  lockKeys();
  expireSession(sessionToken() ?? "");
}

function forgetDevice(): void {
  localStorage.removeItem(deviceItem);
  setAccount(undefined);
  if (sessionToken()) closeSession(thisNode(AbortSignal.timeout(answerTimeoutMs))).catch(() => undefined);
  endSession();
}

/** Without its secret, the portal's copy is useless even if the request fails. */
export async function removeOwnDevice(signal: AbortSignal): Promise<void> {
  const device = ownDevice()?.token;
  localStorage.removeItem(deviceItem);
  if (device) await askSite("removal", { device }, signal).catch(() => undefined);
}

/** Gives this browser a new secret. `send` stores its copy of the keys that need no password. */
export async function rememberDevice(keys: readonly NewKey[], send: (device: NewDevice) => Promise<void>) {
  const secret = newSecret();
  const credential = deviceCredential(secret);
  const kept = keys.filter(({ usage }) => usage === "system" || usage === "officer");
  await send({ successor: credential.token, device_keys: await seal(kept, credential), name: deviceName() });
  localStorage.setItem(deviceItem, secret);
  endSession();
  await resume();
}

export async function openVault(typed: string, visitor?: Visitor): Promise<Vault> {
  if (!typed) throw new InputError("password", words().noPassword);
  const { salt } = visitor ?? (await readDevice()).session;
  const password = await passwordCredential(typed, salt);
  const access = { device: visitor?.device ?? ownDevice()?.token ?? "", proof: password.token };
  const { vault } = await askSite<{ vault: string }>("vault", access);
  return { access, password, keys: (await unseal(vault, password)).map(accountKey) };
}

export const signingKeysIn = ({ keys }: Vault) =>
  keys.filter(
    ({ key, usage }) => usage !== "system" && account()?.active.some((one) => one.public_key === key),
  );

const isViewer = () =>
  account()
    ?.active.map(({ usage }) => usage)
    .join() === "system";

export async function unlockVault(vault: Vault): Promise<void> {
  // If a renewal has failed, the device signs in again, so that no token of a signing key is stored.
  if (!sessionToken()) await resume();
  const keys = signingKeysIn(vault);
  if (keys.length === 0) throw new InputError("password", isViewer() ? words().onlyViews : words().revoked);
  await (sessionToken() ? unlockRegistered : signInWith)(keys);
}

/** The password that has opened `vault` also covers the next signature. */
export async function signInWithVault(vault: Vault): Promise<void> {
  await rememberDevice(vault.keys, (device) => askSite("devices", { ...vault.access, ...device }));
  if (account()?.isReady && !isViewer()) await unlockVault(vault);
}

/** Whether a visitor must enter a new code. */
export const needsNewCode = (fault: unknown) =>
  hasCode(fault, "E_SESSION") || hasCode(fault, "PORTAL_SESSION");
