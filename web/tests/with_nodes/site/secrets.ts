// Searches requests, logs, stores and browser profiles for the customers' secrets.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { BrowserContext } from "playwright-core";
import { orUndefined } from "../../../src/or_undefined.ts";
import { site } from "./deployment.ts";

/** Passwords and recovery codes. */
export const typedSecrets = new Set<string>();
/** In hex. */
export const seeds = new Set<string>();
const requests: string[] = [];

/** Runs in the page, which encrypts every key that it creates. */
function reportSealedKeys(): void {
  if (!isSecureContext) return;
  const { noteSealed } = globalThis as unknown as { noteSealed(text: string): void };
  const encrypt = crypto.subtle.encrypt.bind(crypto.subtle);
  crypto.subtle.encrypt = (algorithm, key, data) => {
    noteSealed(new TextDecoder().decode(data));
    return encrypt(algorithm, key, data);
  };
}

export async function watchSecrets(context: BrowserContext): Promise<void> {
  context.on("request", (one) => requests.push(one.url() + Object.values(one.headers()) + one.postData()));
  await context.exposeFunction("noteSealed", (text: string) => {
    for (const [seed] of text.matchAll(/[0-9a-f]{64}(?=")/g)) seeds.add(seed);
  });
  await context.addInitScript(reportSealedKeys);
}

function encodings(bytes: Buffer): Buffer[] {
  // Base64 depends on the offset in the encoded data, and its last characters on the following byte.
  const base64 = [0, 1, 2].flatMap((offset) =>
    (["base64", "base64url"] as const).map((name) => bytes.toString(name, offset).slice(0, -4)),
  );
  const texts = [bytes.toString(), encodeURIComponent(bytes.toString()), bytes.toString("hex"), ...base64];
  return [bytes, ...texts.flatMap((text) => [Buffer.from(text), Buffer.from(text, "utf16le")])];
}

/** Returns "requests", and the paths of files in the deployment. */
export function placesWith(secrets: readonly Buffer[]): string[] {
  const patterns = secrets.flatMap(encodings);
  const hasSecret = (content?: Buffer) => patterns.some((pattern) => content?.includes(pattern));
  // Directories, the socket and files that a service has just deleted have no content.
  const files = readdirSync(site.directory, { recursive: true, encoding: "utf8" }).filter((path) =>
    hasSecret(orUndefined(() => readFileSync(join(site.directory, path)))),
  );
  return hasSecret(Buffer.from(requests.join("\n"))) ? ["requests", ...files] : files;
}

/** Searches for the secrets that appeared since the previous call. */
export function takeLeaks(): string[] {
  const places = placesWith([
    ...Array.from(seeds, (seed) => Buffer.from(seed, "hex")),
    ...Array.from(typedSecrets, (text) => Buffer.from(text)),
  ]);
  seeds.clear();
  typedSecrets.clear();
  requests.length = 0;
  return places;
}
