// Other local files can write to the signing app's storage, so each of the user's keys leaves a MAC of the settings there.
// A missing MAC counts as a forgery, because such a file could also delete it.

import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

const item = "circula-connection seals";
/** They sign nothing, so they outlast the locking of their keys. */
const macKeys: Uint8Array[] = [];

const mac = (key: Uint8Array, text: string) => hmac(sha256, key, utf8ToBytes(text));
const macKeyOf = (seed: Uint8Array) => mac(seed, "circula signing app settings");
const storedSeals = () => localStorage.getItem(item)?.split(" ") ?? [];

export const isSealed = (settings: string, seeds: readonly Uint8Array[]) =>
  seeds.some((seed) => storedSeals().includes(bytesToHex(mac(macKeyOf(seed), settings))));

/** Adds the seals of these keys, and of those that this tab has sealed with before. */
export function addSeals(settings: string, seeds: readonly Uint8Array[] = []): void {
  macKeys.push(...seeds.map(macKeyOf));
  const seals = new Set([...storedSeals(), ...macKeys.map((key) => bytesToHex(mac(key, settings)))]);
  if (seals.size > 0) localStorage.setItem(item, [...seals].join(" "));
}

export const removeSeals = () => localStorage.removeItem(item);
