// The signing app's keys, against a node that claims to serve another chain than the pinned one.
import { generateKeyPairSync } from "node:crypto";
import { afterEach, expect, test, vi } from "vitest";

const [pinned, claimed] = ["11".repeat(32), "22".repeat(32)];
const url = "https://node.invalid";
const stored = new Map([["circula-connection", JSON.stringify({ url, policy: `# chain ${pinned}\n` })]]);
vi.stubEnv("MODE", "app");
vi.stubGlobal("localStorage", {
  "circula-language": "en",
  getItem: (name: string) => stored.get(name) ?? null,
  setItem: stored.set.bind(stored),
});
vi.stubGlobal("history", { state: { enteredConnection: stored.get("circula-connection") } });
vi.stubGlobal("addEventListener", vi.fn());
vi.stubGlobal("removeEventListener", vi.fn());
(await import("../src/connection.ts")).sealConnectionWith(await import("../src/connection_seals.ts"));
const { lockKeys, unlockedKeys } = await import("../src/identity/keys.ts");
const { signIn, unlock } = await import("../src/identity/unlock.ts");

const pem = String(generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }));
const files = [{ name: "cdo.pem", pem, isEncrypted: false }];

function serve(validity: object = {}) {
  const fields = {
    oid: "1",
    usage: "cdo",
    revoked_at_s: "0",
    not_before_s: "0",
    not_after_s: "0",
    ...validity,
  };
  const answers: Record<string, object> = {
    "/v1/status": { chain_id: claimed, ledger_time_ms: "100000" },
    "/v1/whoami": { oid: "1" },
    "/v1/session/challenge": { origin: url, chain_id: claimed, nonce: "00".repeat(32), expires_ms: "1" },
  };
  const requests = vi.fn(async ({ pathname }: URL, _: RequestInit) =>
    Response.json(answers[pathname] ?? { fields }),
  );
  vi.stubGlobal("fetch", requests);
  return requests;
}

afterEach(lockKeys);

test("does not sign in to another chain", async () => {
  const requests = serve();
  await expect(signIn(files, "")).rejects.toThrow("different ledger");
  expect(requests.mock.calls.map(([, { method }]) => method)).not.toContain("POST");
  expect(unlockedKeys()).toEqual([]);
});

test("provides a key only for the pinned chain, and erases it when locked", async () => {
  serve();
  await unlock(files, "");
  const [key] = unlockedKeys();
  const seedFor = (chain: string) => key?.seedFor(Buffer.from(chain, "hex"));
  expect(() => seedFor(claimed)).toThrow("different ledger");
  const seed = seedFor(pinned);
  expect(seed?.some(Boolean)).toBe(true);
  lockKeys();
  expect(seed).toEqual(new Uint8Array(32));
  expect(() => seedFor(pinned)).toThrow("is locked");
});

test.each([
  [{ not_after_s: "100" }, "cdo.pem has expired"],
  [{ not_before_s: "101" }, /cdo.pem is not valid until 1\sJanuary\s1970, 08:01/],
])("rejects a key with %o", async (validity, message) => {
  serve(validity);
  await expect(unlock(files, "")).rejects.toThrow(message);
});

test("ignores settings that change after loading, and sends no cookies", async () => {
  stored.set(
    "circula-connection",
    JSON.stringify({ url: "https://other.invalid", policy: `# chain ${claimed}\n` }),
  );
  const requests = serve();
  await unlock(files, "");
  const [target, options] = requests.mock.lastCall ?? [];
  expect(target?.origin).toBe(url);
  expect(options?.credentials).toBe("omit");
  expect(new Headers(options?.headers).get("Circula-Chain")).toBe(pinned);
});
