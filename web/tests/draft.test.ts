import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  buildRecord,
  Contract,
  type Init,
  Listing,
  objectId,
  publicKey,
  readDraft,
  readRecord,
  signDraft,
  toHex,
  writeDraft,
} from "circula";
import { chainIdIn } from "circula/internal";
import type { Page } from "playwright-core";
import { describe, expect, inject, test } from "vitest";
import { newDraft, signersOf } from "../../sdk/js/src/records/draft.ts";
import { pemOf } from "../../sdk/js/tests/key_pem.ts";
import { bytesOf } from "../src/draft/context.ts";
import { fitsInbox, submitOrGive } from "../src/draft/envelopes.ts";
import { keysFor, othersFor } from "../src/draft/signing_keys.ts";
import { nodes, status, subject } from "./answers.ts";
import { type Answers, barriers, describePages, problem } from "./browser.ts";
import { connectApp } from "./with_nodes/people.ts";

const buyer = "919900000000000106";
const listing = "ls-j05srzwaq43mqd67qgtf2fdhz0";
const policyFile = join(import.meta.dirname, "recorded/policy.txt");
const chainId = bytesOf(chainIdIn(readFileSync(policyFile, "utf8")) ?? "");
const seed = new Uint8Array(randomBytes(32));
const otherSeed = new Uint8Array(randomBytes(32));

function suspension(signers: Uint8Array[], reason = "") {
  const head = { author: publicKey(seed), signers: signers.map(publicKey) };
  const record = readRecord(
    buildRecord(Listing, { suspend: { listing: objectId("listing", listing), reason } }, head),
  );
  return { record, draft: newDraft(chainId, [record.bytes]) };
}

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
    expect(keysFor([daily], keys, new Set(["a cdo"]), new Set(["a officer"]))).toEqual([key("a", "officer")]);
    expect(keysFor([daily], keys, new Set(["a officer"]))).toEqual([key("a", "officer")]);
    expect(othersFor(key("a", "cdo"), [key("a", "cdo")], [daily], keys)).toHaveLength(2);
    expect(othersFor(key("a", "cdo"), [key("a", "cdo")], [data], keys)).toEqual([]);
  });
});

describe("the inbox", () => {
  const keys = [{ key: toHex(publicKey(seed)), seedFor: () => seed }];

  test("accepts a record of limited size that the user signs", () => {
    expect(fitsInbox(suspension([otherSeed]).draft, keys)).toBe(true);
    expect(fitsInbox(suspension([otherSeed]).draft, [])).toBe(false);
    expect(fitsInbox(suspension([otherSeed], "x".repeat(12_000)).draft, keys)).toBe(false);
  });

  test("is not used if a record would be submitted before its dependency", () => {
    const { record } = suspension([otherSeed]);
    const fitsWith = (id: Uint8Array) => {
      const second = buildRecord(Listing, { resume: { listing: id } }, { author: publicKey(seed) });
      return fitsInbox(newDraft(chainId, [record.bytes, second]), keys);
    };
    expect(fitsWith(objectId("listing", listing))).toBe(true);
    expect(fitsWith(record.id.slice(0, 16))).toBe(false);
  });

  test("submits a contract only together with the amendment to its price", () => {
    const request = (body: Init<Contract>, signers: Uint8Array[]) => {
      const bytes = buildRecord(Contract, body, { author: publicKey(seed), signers: signers.map(publicKey) });
      return { record: readRecord(bytes), draft: newDraft(chainId, [bytes]) };
    };
    const contract = request({ sign: { total_minor: 1000n } }, []);
    const submitted = (signers: Uint8Array[]) => {
      const amendment = request(
        { amend: { contract: contract.record.id.slice(0, 16), total_minor: 800n } },
        signers,
      );
      const times = { createdAtMs: 1n, expiresAtMs: 2n };
      const context = { chainId, oid: buyer, hasInbox: true, times };
      return submitOrGive([contract, amendment], keys, context).flatMap(({ records }) =>
        records.map(({ name }) => name),
      );
    };
    expect(submitted([])).toEqual(["CONTRACT", "CONTRACT"]);
    expect(submitted([otherSeed])).toEqual(["APPROVAL", "APPROVAL"]);
  });

  test("holds back a fully signed record until the one before it is complete", () => {
    const context = {
      chainId,
      oid: buyer,
      hasInbox: true,
      times: { createdAtMs: 1n, expiresAtMs: 2n },
    };
    const sent = (...group: ReturnType<typeof suspension>[]) =>
      submitOrGive(group, keys, context).map(({ records }) => records.map(({ name }) => name));
    expect(sent(suspension([otherSeed]), suspension([]))).toEqual([["APPROVAL", "APPROVAL"]]);
    expect(sent(suspension([]), suspension([otherSeed]))).toEqual([["LISTING"], ["APPROVAL"]]);
  });
});

const proofVector = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/proofs/${name}`, import.meta.url), "utf8");

describePages("a draft on a chain without an inbox", (pages) => {
  const keyOf = (owner: Uint8Array, usage: string) =>
    subject(`key/${toHex(publicKey(owner))}`, {
      oid: buyer,
      usage,
      not_before_s: "0",
      not_after_s: "0",
      revoked_at_s: "0",
    });
  const chain = { ...status, chain_id: toHex(chainId), rules: { in_force: 2 } };
  const requirements = [{ oid: buyer, usages: ["officer", "cdo"], met: true, count: 1 }];
  const answers: Answers = {
    "/v1/status": chain,
    "/v1/policy": proofVector("policy.txt"),
    "/v1/nodes": nodes,
    "/v1/subjects/config/chain": subject("config/chain", { active: [{ type: 15, version: 1 }] }),
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
    "/v1/whoami": { oid: buyer, name: "Harbour Data", kinds: ["buyer"], reads: "own" },
    "/v1/subjects": { subjects: [] },
    "/v1/related": (query: URLSearchParams) => ({
      subjects: query.get("kind") === "key" ? [keyOf(seed, "cdo"), keyOf(otherSeed, "officer")] : [],
    }),
    "/v1/dryrun": { records: [{ code: "E_OK", requirements }] },
  };
  const form = `#/sign-in/token?${new URLSearchParams({ next: `#/new/listing%20resume?resume.listing=${listing}` })}`;
  const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
  const keyInput = (page: Page) => page.locator("input[accept*='.pem']");
  const add = (page: Page, name: string, text: string) =>
    page.getByLabel("Add signed copies").setInputFiles({ name, mimeType: "", buffer: Buffer.from(text) });

  async function review(given: Answers): Promise<Page> {
    const page = await pages.open(form, given);
    await press(page, "Review");
    return page;
  }
  async function download(page: Page, button: string): Promise<string> {
    const [saved] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
    return readFileSync(await saved.path(), "utf8");
  }

  test("accepts no key on a node's page, even in a rehearsal, and only copies of itself", async () => {
    const page = await review({ ...answers, "/v1/status": { ...chain, rehearsal: true } });
    await page.getByText("Use the signing app to sign").waitFor();
    expect(await keyInput(page).count()).toBe(0);
    await add(page, "key.pem", pemOf(seed));
    await page.getByText("key.pem is a key file and was not read").waitFor();
    await add(page, "other.json", writeDraft(signDraft(suspension([]).draft, seed)));
    await page.getByText("other.json is a different draft").waitFor();
    await add(page, "cut.json", "{");
    await page.getByText("cut.json is damaged").waitFor();
    await page.getByText("Not signed").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("asks for a key in the signing app", async () => {
    const page = await pages.open("#/nodes", answers);
    const { origin } = new URL(page.url());
    await page.goto(inject("app"));
    await connectApp(page, origin, policyFile);
    await page.getByText(`Node: ${origin}`).waitFor();
    await page.goto(inject("app") + form);
    await press(page, "Review");
    await keyInput(page).waitFor();
    await page.getByText("Choose your key again in this tab").waitFor();
    expect(await page.getByText("Signing deadline").count()).toBe(0);
  });

  test.each([
    ["the ledger has stopped", "/v1/nodes", { ...nodes, summary: { ...nodes.summary, state: "stopped" } }],
    ["a proof times out", `/v1/proofs/key/${toHex(publicKey(seed))}`, problem(503, "E_FINALITY_STALLED")],
  ])("offers only a retry if %s", async (_, path, answer) => {
    const node = { ...answers, [path]: answer };
    const page = await review(node);
    await page.getByText("Signing is paused").waitFor();
    expect(await page.locator(".draft .button").allInnerTexts()).toEqual(["Check again", "Back"]);
    node[path] = answers[path];
    await page.getByRole("button", { name: "Download draft" }).waitFor();
  });

  test("can name another eligible key", async () => {
    const page = await review(answers);
    const officer = toHex(publicKey(otherSeed));
    await page.locator(".draft summary", { hasText: "Keys" }).click();
    await page.getByLabel("Signing key of").selectOption(officer);
    await page.getByTitle(officer).waitFor({ state: "attached" });
    expect(signersOf(readDraft(await download(page, "Download draft")))).toEqual([officer]);
  });

  test("is resubmitted as the same bytes until the node responds, even after a reload", async () => {
    const node: Record<string, unknown> = { ...answers, "/v1/records": "<html>no node</html>" };
    const page = await review(node);
    const draft = readDraft(await download(page, "Download draft"));
    await add(page, "signed.json", writeDraft(signDraft(draft, seed)));

    const sent: (string | undefined)[] = [];
    page.on("request", (request) => {
      if (new URL(request.url()).pathname === "/v1/records")
        sent.push(request.postDataBuffer()?.toString("hex"));
    });
    await press(page, "Submit");
    await page.getByText("No confirmation yet").waitFor();
    await page.reload();
    await press(page, "Review");
    await page.getByText("Your previous submission was interrupted").waitFor();
    const receipt = `/v1/records/${draft.records.map(({ id }) => toHex(id))}/receipt`;
    node[receipt] = proofVector("settled.receipt.json");
    node["/v1/records"] = { status: "final", records: [{ code: "E_OK", receipt }] };
    await page.getByText("Recorded on the ledger").waitFor();
    expect(sent.length).toBeGreaterThan(1);
    expect(new Set(sent).size).toBe(1);
    expect(await barriers(page)).toEqual([]);
    // The receipt is of another chain, so it is not saved.
    await press(page, "Download receipt");
    await page.getByText("Download failed").waitFor();
  });
});
