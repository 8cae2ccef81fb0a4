import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { parseObjectId, publicKey, readDraft, signDraft, toHex, writeDraft } from "circula";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { pemOf } from "../../sdk/js/tests/key_pem.ts";
import { keysFor, othersFor } from "../src/draft/signing_keys.ts";
import { nodes, status, subject } from "./answers.ts";
import { type Answers, barriers, describePages, problem, type View } from "./browser.ts";

const buyer = "919900000000000106";
const exchange = "919900000000000018";
const listing = "ls-j05srzwaq43mqd67qgtf2fdhz0";
const product = "pd-68scepcq9cetz4mkyp4rnw8w6w";

describe("the keys that a draft asks for", () => {
  const key = (oid: string, usage: string) => ({ key: `${oid} ${usage}`, oid, usage });
  const keys = [key("a", "officer"), key("a", "cdo"), key("a", "finance"), key("b", "officer")];
  const daily = { oid: "a", usages: ["officer", "cdo", "finance"], count: 1 };
  const data = { oid: "a", usages: ["cdo"], count: 1 };

  test("are as few as meet all that the rules demand", () => {
    expect(keysFor([daily, data], keys, new Set())).toEqual([key("a", "cdo")]);
    expect(keysFor([{ ...daily, count: 2 }, data], keys, new Set())).toHaveLength(2);
    expect(keysFor([{ oid: "b", usages: ["cdo"], count: 1 }], keys, new Set())).toEqual([]);
  });
  test("are others when somebody prefers them", () => {
    expect(keysFor([daily], keys, new Set(["a officer"]))).toEqual([key("a", "officer")]);
    expect(othersFor(key("a", "cdo"), [key("a", "cdo")], [daily], keys)).toHaveLength(2);
    expect(othersFor(key("a", "cdo"), [key("a", "cdo")], [data], keys)).toEqual([]);
  });
});

describePages("a draft in a page", (pages) => {
  const seed = new Uint8Array(randomBytes(32));
  const otherSeed = new Uint8Array(randomBytes(32));
  const organisation = (oid: string, name: string) => ({
    [`/v1/subjects/org/${oid}`]: subject(`org/${oid}`, { profile: { name } }),
  });
  const keyOf = (owner: Uint8Array, usage: string) =>
    subject(`key/${toHex(publicKey(owner))}`, {
      ...{ oid: buyer, usage, not_before_s: "0", not_after_s: "0", revoked_at_s: "0" },
    });
  const forecast = (outcome: object) => ({
    records: [
      {
        record: "ab".repeat(32),
        requirements: [{ oid: buyer, usages: ["officer", "cdo"], met: true, count: 1 }],
        ...outcome,
      },
    ],
  });

  /** A ledger on which somebody may order traffic figures for 10,000 yuan. */
  const answers: Answers = {
    "/v1/status": { ...status, rehearsal: true, clock: "wall", chain_id: "07".repeat(32) },
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
    "/v1/whoami": { oid: buyer, name: "Harbour Data", kinds: ["buyer"], reads: "own" },
    ...organisation(buyer, "Harbour Data"),
    ...organisation(exchange, "Harbour Exchange"),
    [`/v1/subjects/product/${product}`]: subject(`product/${product}`, { title: "Traffic index" }),
    [`/v1/subjects/listing_details/${listing}`]: problem(404, "E_NOT_FOUND"),
    [`/v1/subjects/listing/${listing}`]: subject(`listing/${listing}`, {
      ...{ exchange, product, product_version: 1, price_minor: "1000000", price_version: 1, currency: "CNY" },
      ...{ purposes: [], from_s: "1782000000", to_s: "0", status: "listed" },
    }),
    [`/v1/subjects/listing/${toHex(parseObjectId(listing).id)}`]: subject(`listing/${listing}`, {
      exchange,
      product,
      currency: "CNY",
    }),
    "/v1/related": { subjects: [keyOf(seed, "cdo"), keyOf(otherSeed, "officer")] },
    [`/v1/subjects?prefix=key/${toHex(publicKey(seed))}&view=1&limit=1000`]: {
      subjects: [keyOf(seed, "cdo")],
    },
    "/v1/dryrun": forecast({ code: "E_OK" }),
  };

  async function order(given: Answers, { language = "en", ...view }: View = {}): Promise<Page> {
    const page = await pages.open(`#/listing/${listing}`, given, { language, ...view });
    await page.evaluate(() => localStorage.setItem("circula-session", "token"));
    await page.reload();
    await page.getByRole("button", { name: language === "zh" ? "订购" : "Order", exact: true }).click();
    await page.getByRole("heading", { name: language === "zh" ? "签署内容" : "What is signed" }).waitFor();
    return page;
  }
  const fileOf = (owner: Uint8Array) => ({
    name: "key.pem",
    mimeType: "",
    buffer: Buffer.from(pemOf(owner)),
  });
  const keyFile = fileOf(seed);
  const takesKeys = (page: Page) => page.getByText("Choose key files").count();

  test.each([
    ["the key that was chosen", seed],
    ["another key that would do", otherSeed],
  ])("is signed in the page in a rehearsal on this computer, with %s", async (_, owner) => {
    const page = await order(answers);
    await page.setInputFiles("input[accept='.pem']", fileOf(owner));
    await page.getByText("for a total of 10,000.00 CNY.").waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole("button", { name: "Sign", exact: true }).click();
    await page.getByText("All have signed").waitFor();
  });

  test("is signed elsewhere on a ledger that counts: the page takes no key", async () => {
    const page = await order({
      ...answers,
      "/v1/status": { ...(answers["/v1/status"] as object), rehearsal: false },
    });
    await page.getByRole("button", { name: "Save the draft" }).waitFor();
    expect(await takesKeys(page)).toBe(0);
    await page.locator("input[type=file]").setInputFiles(keyFile);
    await page.getByText("this page takes none").waitFor();
    await page.getByText("missing").waitFor();
  });

  test("is signed elsewhere in a rehearsal on another computer: the page takes no key", async () => {
    const here = await order(answers);
    expect(await takesKeys(here)).toBe(1);
    await here.goto(`http://ledger.example:${new URL(here.url()).port}/#/listing/${listing}`);
    await here.evaluate(() => localStorage.setItem("circula-session", "token"));
    await here.reload();
    await here.getByRole("button", { name: "Order", exact: true }).click();
    await here.getByRole("button", { name: "Save the draft" }).waitFor();
    expect(await takesKeys(here)).toBe(0);
  });

  test.each(["en", "zh"] as const)(
    "that the ledger would refuse is signed by nobody: %s",
    async (language) => {
      const refused = forecast({ code: "E_CROSS_EXCHANGE", detail: "the buyer has no account there" });
      const page = await order({ ...answers, "/v1/dryrun": refused }, { language, width: 390 });
      await page.getByText(/the buyer has no account there/i).waitFor();
      expect(await page.locator(".draft input[type=file]").count()).toBe(0);
      expect(await barriers(page)).toEqual([]);
    },
  );

  test("is sent again as the same bytes until there is an answer, also by a page that was loaded anew", async () => {
    let answer: unknown = "<html>no node</html>";
    const receipt = "/v1/records/ab/receipt";
    const page = await order({
      ...answers,
      get "/v1/records"() {
        return answer;
      },
      [receipt]: "the receipt, to the byte",
    });
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save the draft" }).click();
    const draft = readDraft(readFileSync(await (await saving).path(), "utf8"));
    const signed = {
      name: "signed.json",
      mimeType: "",
      buffer: Buffer.from(writeDraft(signDraft(draft, seed))),
    };
    await page.locator("input[accept='.json']").setInputFiles(signed);

    const sent: (string | undefined)[] = [];
    page.on("request", (request) => {
      if (new URL(request.url()).pathname === "/v1/records")
        sent.push(request.postDataBuffer()?.toString("hex"));
    });
    await page.getByRole("button", { name: "Send it to the ledger" }).click();
    await page.getByText("The same signed bytes are sent again").waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Order", exact: true }).click();
    await page.getByText("You sent this earlier").waitFor();
    const outcome = { record: "ab".repeat(32), position: 0, code: "E_OK", receipt };
    answer = { envelope: "cd".repeat(32), status: "final", records: [outcome] };
    await page.getByText("This is in the ledger now").waitFor();
    expect(sent.length).toBeGreaterThan(1);
    expect(new Set(sent).size).toBe(1);
    expect(await barriers(page)).toEqual([]);

    const keeping = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save the receipt" }).click();
    expect(readFileSync(await (await keeping).path(), "utf8")).toContain("the receipt, to the byte");
  });
});
