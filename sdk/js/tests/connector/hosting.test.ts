// A seller and a buyer, with a mock connector and mock proofs.
import { mkdtempSync, openAsBlob, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeJwt, decodeProtectedHeader } from "jose";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { fetchRevision, folderLink } from "../../src/connector/folder.ts";
import { textDigest } from "../../src/connector/folder_list.ts";
import { publishRevision } from "../../src/connector/hosting.ts";
import { hashFolder } from "../../src/connector/local_folder.ts";
import { signStatement } from "../../src/connector/statement.ts";
import { uploadFolder } from "../../src/connector/upload.ts";
import { fromHex, toHex } from "../../src/crypto/bytes.ts";
import { DeliveryCompleted, KeyState, LicenceState } from "../../src/generated/messages.ts";
import { newSeed } from "../../src/records/seed.ts";
import { publicKey } from "../../src/records/signer.ts";
import { objectText } from "../../src/values/object_id.ts";
import { verifyWithJose } from "./jose.ts";
import { hostUrl, mockHost } from "./mock_host.ts";

const chainId = new Uint8Array(32).fill(2);
const productId = new Uint8Array(16).fill(3);
const keys = { cdo: newSeed(), officer: newSeed("sm2"), finance: newSeed(), stranger: newSeed() };
const seller = { url: hostUrl, chainId, subject: objectText("product", productId), key: keys.cdo };
const buyer = { ...seller, subject: objectText("contract", productId.toReversed()), key: newSeed() };
const node = { url: "https://node.example.com" };
let host: ReturnType<typeof mockHost>;
let delivered: string[];

vi.mock("../../src/client/retry.ts", async (original) => ({ ...(await original()), delay: async () => {} }));
vi.mock("../../src/client/proven_subject.ts", () => ({
  proveSubject: async (_node: unknown, _policy: string, subject: string) => ({ facts: factsOf(subject) }),
}));

function factsOf(subject: string) {
  const [name] = Object.entries(keys).find(([, key]) => subject === `key/${toHex(publicKey(key))}`) ?? [];
  const key = name === "stranger" ? { oid: "host", usage: "cdo" } : { oid: "seller", usage: name };
  const licence = { licensor: "seller", product: productId, product_version: 1 };
  const completed = (digest: string) => ({ complete: { content: { digest: fromHex(digest) } } });
  return {
    value: { content: name ? { type: KeyState, fields: key } : { type: LicenceState, fields: licence } },
    events: delivered.map((digest) => ({ content: { type: DeliveryCompleted, fields: completed(digest) } })),
  };
}

const folderOf = (files: Record<string, string>) =>
  hashFolder(new Map(Object.entries(files).map(([path, text]) => [path, new Blob([text])])));
const publish = async (files: Record<string, string>, key = keys.cdo, allowShrink = false) =>
  publishRevision(node, "", { ...seller, key }, await folderOf(files), { allowShrink });
const statementOf = (n: number) => host.revisions[n - 1]?.statement ?? "";

/** Signs a revision's statement again, with other claims. */
async function rewrite(n: number, changes: object, key = keys.cdo) {
  const statement = await signStatement(
    { ...decodeJwt<Parameters<typeof signStatement>[0]>(statementOf(n)), ...changes },
    key,
  );
  Object.assign(host.revisions[n - 1] ?? {}, { statement });
}

beforeEach(() => {
  host = mockHost();
  delivered = [];
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

describe("uploads", () => {
  const part = 4 << 20;
  const big = `${"a".repeat(part)}${"b".repeat(part)}c`;

  it("sends equal files once, and no empty one, with a token for this host", async () => {
    await uploadFolder(seller, await folderOf({ a: "same", b: "same", empty: "" }));
    expect(host.offsets).toEqual([0]);
    const [token = ""] = host.tokens;
    const { payload } = await verifyWithJose(token, chainId);
    expect(payload).toMatchObject({ scope: "publish", host: hostUrl, sub: seller.subject });
  });

  it("continues after a lost response, and in a later call", async () => {
    const stop = new AbortController();
    host.afterPart = () => {
      if (host.offsets.length === 1) throw new TypeError("connection reset");
      stop.abort();
    };
    const progress: unknown[] = [];
    const first = uploadFolder({ ...seller, signal: stop.signal }, await folderOf({ big }), (...report) =>
      progress.push(report),
    );
    await expect(first).rejects.toMatchObject({ name: "AbortError" });
    expect(progress).toEqual([
      [0, false],
      [0, true],
      [part, false],
      [2 * part, false],
    ]);
    await uploadFolder(seller, await folderOf({ big }));
    expect(host.offsets).toEqual([0, part, 2 * part]);
    expect(host.files.get(textDigest(big))?.equals(Buffer.from(big))).toBe(true);
  });

  it("renews its token during a long upload", async () => {
    host.afterPart = () => vi.setSystemTime(Date.now() + 1_800_000);
    await uploadFolder(seller, await folderOf({ big }));
    expect(host.tokens.size).toBe(2);
  });

  it("reports a refusal at once, and an outage after its attempts", async () => {
    const folder = await folderOf({ a: "data" });
    const onProgress = vi.fn();
    host.quotaBytes = 3;
    await expect(uploadFolder(seller, folder, onProgress)).rejects.toMatchObject({ code: "E_LIMIT" });
    expect(onProgress).not.toHaveBeenCalled();
    vi.stubGlobal("fetch", () => Promise.reject(new TypeError("refused")));
    await expect(uploadFolder(seller, folder, onProgress)).rejects.toMatchObject({ code: "E_CONNECT" });
    expect(onProgress).toHaveBeenCalledTimes(149);
  });

  it("names a file that has changed since it was hashed", async () => {
    const directory = mkdtempSync(join(tmpdir(), "circula-upload-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const path = join(directory, "a.csv");
    writeFileSync(path, "before");
    const folder = await hashFolder(new Map([["a.csv", (await openAsBlob(path)) as Blob]]));
    writeFileSync(path, "afterwards");
    await expect(uploadFolder(seller, folder)).rejects.toMatchObject({ code: "E_FILE", field: "a.csv" });
  });
});

describe("publishing", () => {
  it("continues a colleague's statement, with its publisher and never before its time", async () => {
    await publish({ a: "1" });
    await rewrite(1, { publisher: "cd".repeat(32) }, keys.officer);
    host.timeS -= 60;
    expect(await publish({ a: "1", b: "22" })).toEqual({ n: 2, isNew: true });
    expect(decodeProtectedHeader(statementOf(2)).typ).toBe("circula-revision+jwt");
    expect(decodeJwt(statementOf(2))).toEqual({
      aud: toHex(chainId),
      sub: seller.subject,
      version: 1,
      n: 2,
      previous: textDigest(statementOf(1)),
      sums: textDigest(`${textDigest("1")}  a\n${textDigest("22")}  b\n`),
      files: 2,
      bytes: 3,
      iat: 1_700_000_000,
      jti: expect.stringMatching(/^[0-9a-f]{32}$/),
      publisher: "cd".repeat(32),
    });
  });

  it("creates no revision for unchanged data", async () => {
    await publish({ a: "1" });
    expect(await publish({ a: "1" })).toEqual({ n: 1, isNew: false });
    expect(host.revisions).toHaveLength(1);
  });

  it.each<Record<string, string>>([{ a: "123456" }, { a: "1", b: "2", c: "" }])(
    "publishes the shrunken %j only if allowed",
    async (files) => {
      await publish({ a: "11", b: "22", c: "33" });
      await expect(publish(files)).rejects.toMatchObject({ field: "allowShrink" });
      expect(await publish(files, keys.cdo, true)).toMatchObject({ n: 2 });
    },
  );
});

describe.each([
  ["another organisation's key", {}, keys.stranger],
  ["a finance key", {}, keys.finance],
  ["another product", { sub: objectText("product", new Uint8Array(16)) }, keys.cdo],
  ["another version", { version: 2 }, keys.cdo],
  ["another chain", { aud: "00".repeat(32) }, keys.cdo],
  ["a malformed claim", { bytes: "1" }, keys.cdo],
])("a statement with %s", (_, changes, key) => {
  it("is neither continued nor shown, even if a delivery records it", async () => {
    await publish({ a: "1" });
    await rewrite(1, changes, key);
    delivered = [textDigest(statementOf(1))];
    await expect(publish({ a: "2" })).rejects.toMatchObject({ code: "E_PROOF" });
    await expect(read(1)).rejects.toMatchObject({ code: "E_PROOF" });
  });
});

function read(n: number) {
  const folder = { for: seller.subject, version: 1, first: 1, newest: host.revisions.length, revisions: [] };
  return fetchRevision(node, "", buyer, folder, n);
}

describe("a buyer", () => {
  beforeEach(async () => {
    for (const text of ["1", "2", "3"]) await publish({ a: text });
    delivered = [textDigest(statementOf(2))];
  });

  it("finds a revision recorded if its own or a later statement is delivered", async () => {
    const revisions = await Promise.all([1, 2, 3].map(read));
    expect(revisions.map(({ isRecorded }) => isRecorded)).toEqual([true, true, false]);
    expect(revisions[2]?.files).toEqual([{ path: "a", sha256: textDigest("3") }]);
  });

  it.each([
    ["does not continue", () => rewrite(1, {})],
    [
      "differs from its statement",
      () => Object.assign(host.revisions[0] ?? {}, { sums: host.revisions[1]?.sums }),
    ],
    ["statement of other data", () => host.revisions.reverse()],
    [
      "wrongly signed",
      () => {
        const statement = statementOf(1).replace(/[^.]+$/, statementOf(2).split(".")[2] ?? "");
        Object.assign(host.revisions[0] ?? {}, { statement });
      },
    ],
  ])("detects a substitution: %s", async (message, substitute) => {
    await substitute();
    await expect(read(1)).rejects.toThrow(message);
  });

  it("gets a link with encoded names", async () => {
    const [, token = "", rest] =
      /folder-links\/([^/]+)\/(.*)/.exec(await folderLink(buyer, 2, "a b/#%.csv")) ?? [];
    expect(rest).toBe("2/a%20b/%23%25.csv");
    expect(decodeJwt(token)).toMatchObject({ scope: "link", sub: buyer.subject });
  });
});
