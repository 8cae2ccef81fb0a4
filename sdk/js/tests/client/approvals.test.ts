// The approval inbox, used by the SDK and the command line together.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { approvalId } from "../../src/client/approvals.ts";
import {
  ask,
  askApproval,
  type Draft,
  declineApproval,
  fetchApproval,
  giveApproval,
  openSession,
  readDraft,
  toHex,
} from "../../src/index.ts";
import { webCryptoSigner } from "../web_crypto_signer.ts";
import { program, type Rehearsal, rehearse } from "./rehearsal.ts";

describe.skipIf(!program)("the approval inbox (CIRCULA_BIN names a program)", () => {
  let market: Rehearsal;
  beforeAll(() => {
    market = rehearse();
  });
  afterEach(() => void vi.unstubAllGlobals());
  afterAll(() => market?.end());

  const home = (name: string) => ["--home", join(market.directory, "homes", name)];
  const run = (name: string, ...words: string[]) => market.run(...words, ...home(name));
  async function member(name: string) {
    const { seed } = await market.signer(name, "cdo");
    return { seed, node: await openSession({ url: market.url }, seed) };
  }
  async function give(name: string, draft: Draft) {
    const { node, seed } = await member(name);
    return giveApproval(node, draft, seed);
  }
  const stateOf = async (id: string, reader = "provider") =>
    (await fetchApproval((await member(reader)).node, market.chainId, id)).state;
  function create(title: string, signers = ["--signer", "@vendor-b", "--signer", "@buyer"]) {
    const file = join(market.directory, `${title}.json`);
    const hint = run(
      "provider",
      "draft",
      "asset",
      "--title",
      title,
      "--content",
      "policy.txt",
      ...signers,
      "-o",
      file,
    );
    const draft = readDraft(readFileSync(file, "utf8"));
    return { file, hint, draft, id: approvalId(draft) };
  }
  async function requested(title: string) {
    const made = create(title);
    const { node, seed } = await member("provider");
    expect((await askApproval(node, made.draft, seed)).missing).toHaveLength(2);
    return made;
  }

  it("shows a draft to its signers, and submits it with the last signature", async () => {
    const { file, hint, id } = create("Ferries");
    expect(hint).toContain("approval ask");
    expect(run("provider", "approval", "ask", file, "-y")).toContain(`approval give ${id}`);
    expect(run("buyer", "tasks")).toMatch(new RegExp(`Ferries.*${id}`, "s"));
    expect(run("merchant", "tasks", "--all")).not.toContain(id);
    await expect(stateOf(id, "merchant")).rejects.toMatchObject({ code: "E_NOT_PARTY" });
    expect(() => run("buyer", "approval", "give", id.slice(0, 9))).toThrow(/Ferries.*--yes/s);
    expect(() => run("buyer", "approval", "give", id.slice(0, 9), "-y")).toThrow("E_USAGE");
    run("buyer", "approval", "give", id, "-y");
    expect(run("buyer", "tasks")).not.toContain(id);
    expect(run("buyer", "approval", "give", id, "-y")).toMatch(/already signed.*Still to sign/s);
    for (const name of ["vendor-b", "provider"])
      expect(run(name, "approval", "give", id, "-y")).toContain(id.replace("ap-", "as-"));
    expect(await stateOf(id, "regulator")).toMatchObject({ status: "executed" });
  });

  it("accepts a signer for sessions, requests, approvals and refusals", async () => {
    const asker = await webCryptoSigner((await member("provider")).seed);
    const approver = await webCryptoSigner((await member("buyer")).seed);
    const session = await openSession({ url: market.url }, approver);
    const approved = create("Bridges", ["--signer", "@buyer"]);
    const declined = create("Tunnels");
    for (const { draft } of [approved, declined])
      await askApproval(await openSession({ url: market.url }, asker), draft, asker);
    await giveApproval(session, approved.draft, approver);
    await declineApproval(session, declined.draft, approver, "Not needed");
    expect(await stateOf(approved.id)).toMatchObject({ status: "executed" });
    expect(await stateOf(declined.id)).toMatchObject({ status: "declined" });
  });

  it("submits a draft that needs no other signature", () => {
    const { file, hint, id } = create("Taxis", []);
    expect(hint).not.toContain("approval ask");
    expect(run("provider", "approval", "ask", file, "-y")).toContain(id.replace("ap-", "as-"));
  });

  it("refuses a draft that omits a required signer", () => {
    const words = [
      "certify",
      "adopt",
      "--title",
      "Buses",
      "--content",
      "policy.txt",
      "--extract",
      "policy.txt",
    ];
    words.push("--applicant", "@provider", "--national-no", "SJ3512026070042", "--use", "@provider=1000000");
    words.push("--through", `${new Date().getFullYear() + 2}-01-01`);
    run("exchange-a", "draft", ...words, "--no-dry-run", "-o", "incomplete.json");
    expect(() => run("exchange-a", "approval", "ask", "incomplete.json", "-y")).toThrow(
      "omits a required signer",
    );
  });

  it("submits when the last two signers approve concurrently", async () => {
    const { draft, id } = await requested("Trams");
    await Promise.all([give("buyer", draft), give("vendor-b", draft)]);
    expect(await stateOf(id)).toMatchObject({ status: "executed" });
  });

  it.each(["SDK", "CLI"])("resumes with the %s after the last signer's crash", async (client) => {
    const { draft, id } = await requested(client);
    await give("buyer", draft);
    const realFetch = fetch;
    let submissions = 0;
    vi.stubGlobal("fetch", (url: URL, init: RequestInit) =>
      url.pathname === "/v1/records" && ++submissions === 2
        ? Promise.reject(new Error("crash"))
        : realFetch(url, init),
    );
    await expect(give("vendor-b", draft)).rejects.toMatchObject({ code: "E_CONNECT" });
    expect(run("provider", "tasks", id)).toContain("submit the signed request");
    if (client === "SDK") await give("vendor-b", draft);
    else run("provider", "approval", "give", id, "-y");
    expect(await stateOf(id)).toMatchObject({ status: "executed" });
  });

  it.each(["SDK", "CLI"])("declines with the %s", async (client) => {
    const { draft, id } = await requested(`Declined-${client}`);
    const { node, seed } = await member("buyer");
    await expect(declineApproval(node, draft, seed, "")).rejects.toMatchObject({ code: "E_FORMAT" });
    if (client === "SDK") await declineApproval(node, draft, seed, "not ours");
    else run("buyer", "approval", "decline", id, "--reason", "not ours", "-y");
    expect(await stateOf(id)).toMatchObject({ declined_by: market.oid("buyer"), reason: "not ours" });
    await expect(give("vendor-b", draft)).rejects.toMatchObject({ code: "E_STATE" });
    expect(() => run("vendor-b", "approval", "give", id, "-y")).toThrow("declined");
  });

  it.each(["E_PROOF", "E_SIG"])("rejects an altered response with %s", async (code) => {
    const { id } = await requested(code);
    const { node } = await member("buyer");
    const voters = JSON.stringify(await ask(node, "/v1/subjects/config/voters"));
    const { draft, signers } = await stateOf(id);
    const original = toHex(code === "E_PROOF" ? draft : (signers[0]?.signature ?? draft));
    const altered = JSON.stringify(await ask(node, `/v1/subjects/approval/${id}`)).replace(
      original,
      original.slice(0, -1) + (original.endsWith("1") ? "2" : "1"),
    );
    const server = createServer(({ url }, response) =>
      response.end(url?.includes("voters") ? voters : altered),
    );
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    try {
      await expect(fetchApproval({ url }, market.chainId, id)).rejects.toMatchObject({ code });
      await expect(
        promisify(execFile)(program, ["approval", "give", id, "-y", "--url", url, ...home("buyer")]),
      ).rejects.toThrow(code);
    } finally {
      server.close();
    }
  });
});
