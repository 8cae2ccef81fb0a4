import { generateKeyPairSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { decryptKeys, readKeyFiles } from "../src/identity/key_files.ts";
import { readOrigin, readPolicy } from "../src/pages/settings/read_connection.ts";
import { nodes, status } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";

vi.stubGlobal("localStorage", { "circula-language": "en" });

const policy = readFileSync(new URL("recorded/policy.txt", import.meta.url), "utf8");
const { privateKey, publicKey } = generateKeyPairSync("ed25519");
const pem = String(privateKey.export({ type: "pkcs8", format: "pem" }));

test.each<[string, (text: string) => BlobPart]>([
  ["CR LF and a byte-order mark", (text) => `\ufeff${text.replaceAll("\n", "\r\n")}`],
  ["UTF-16", (text) => new Uint8Array(Buffer.from(`\ufeff${text}`, "utf16le"))],
  ["no final newline", (text) => text.trimEnd()],
  ["trailing spaces", (text) => text.replaceAll("\n", " \n")],
])("reads a key and a policy saved with %s", async (_, save) => {
  expect(await readPolicy(new File([save(policy)], "policy.txt"))).toBe(policy);
  const files = await readKeyFiles([new File([save(pem)], "cdo.pem")]);
  const seed = new Uint8Array(privateKey.export({ type: "pkcs8", format: "der" }).subarray(-32));
  expect(await Promise.all(files.map((file) => decryptKeys(file, "")))).toMatchObject([
    [{ seed, usage: "cdo" }],
  ]);
});

test.each([
  ["public.pem", String(publicKey.export({ type: "spki", format: "pem" })), "is a public key"],
  ["cdo.signer", '{"format": "circula-external-key-1"}', "refers to a hardware key"],
  ["truncated.pem", pem.slice(0, 60), "is damaged"],
  ["large.pem", pem.padEnd(20_000), "is damaged"],
])("rejects %s as a key", async (name, text, message) => {
  await expect(readKeyFiles([new File([text], name)])).rejects.toThrow(`${name} ${message}`);
});

test("limits the number of key files", async () => {
  await expect(readKeyFiles(Array(17).fill(new File([pem], "cdo.pem")))).rejects.toThrow("at most 16");
});

test.each(["# chain", "quorum", "log"])("rejects a policy without its %s lines", async (start) => {
  const lines = policy.split("\n").filter((line) => !line.startsWith(start));
  await expect(readPolicy(new File([lines.join("\n")], "policy.txt"))).rejects.toThrow("not a complete");
});

test.each([
  [" Ledger.example ", "https://ledger.example"],
  ["ledger.example：8401", "https://ledger.example:8401"],
  ["https://ledger.example:443/#/market", "https://ledger.example"],
  ["127.0.0.1:8401", "http://127.0.0.1:8401"],
  ["http://localhost:8401/", "http://localhost:8401"],
])("reads the node address %s", (typed, origin) => expect(readOrigin(typed)).toBe(origin));

test.each([
  ["", "Enter an address"],
  ["https://name:secret@ledger.example", "Enter an address"],
  ["http://ledger.example", "Use an https"],
  ["http://localhost.example", "Use an https"],
  ["ftp://localhost", "Use an https"],
])("rejects the node address '%s'", (typed, message) => expect(() => readOrigin(typed)).toThrow(message));

describePages("sign-in on served pages", (pages) => {
  const who = {
    key: "",
    usage: "audit",
    oid: "1",
    name: "Harbour",
    kinds: [],
    reads: "own",
    runs_node: false,
  };
  const answers = { "/v1/status": status, "/v1/nodes": nodes, "/v1/whoami": who };

  test("accepts no key, even for a rehearsal chain on this computer", async () => {
    const page = await pages.open("#/sign-in", { ...answers, "/v1/status": { ...status, rehearsal: true } });
    const { origin } = new URL(page.url());
    await page.goto(`${origin}/#/sign-in?next=%23/market`);
    await page.locator("main").getByText(`${origin}/#/market`).waitFor();
    expect(await page.locator("input[type=file]").count()).toBe(0);
    expect(await barriers(page)).toEqual([]);

    await page.goto(`${origin}/#/sign-in/abc?next=%23/settings`);
    await page.getByText("This website does not accept keys").waitFor();
    expect(await page.locator("input[type=file]").count()).toBe(0);
  });

  test("a link signs in all tabs, even if the user navigates at once", async () => {
    const page = await pages.open("#/settings", answers);
    const other = await page.context().newPage();
    await other.goto(page.url());
    await other.evaluate(() => {
      location.hash = "#/sign-in/abc";
      location.hash = "#/nodes";
    });
    await page.locator(".who").waitFor();
    expect(new URL(other.url()).hash).toBe("#/nodes");
  });

  test("does not continue to a URL outside the web UI", async () => {
    const page = await pages.open("#/sign-in/abc?next=/elsewhere", answers);
    expect(new URL(page.url())).toMatchObject({ pathname: "/", hash: "#/" });
  });

  test("stays on the sign-in page after the session has expired", async () => {
    let answer: unknown = who;
    const page = await pages.open("#/sign-in/abc?next=%23/settings", {
      ...answers,
      "/v1/whoami": () => answer,
    });
    answer = problem(401, "E_SESSION");
    await page.goto(new URL("#/sign-in?next=%23/settings", page.url()).href);
    await page.getByRole("heading", { name: "Sign in", exact: true }).waitFor();
  });
});
