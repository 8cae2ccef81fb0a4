// Proofs from real nodes are current and of one log. `intercept()` stands between the SDK and those nodes.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { toBase64 } from "../../src/crypto/bytes.ts";
import { parseTlogProof } from "../../src/crypto/tlog_proof.ts";
import {
  acceptRestart,
  assetReport,
  connect,
  fetchProof,
  Genesis,
  type LedgerNode,
  type MemoryStorage,
  openSession,
  proveSubject,
} from "../../src/index.ts";
import { decode, encode } from "../../src/wire/message.ts";
import { addKey, program, type Rehearsal, rehearse, restartFromBackup } from "./rehearsal.ts";

const realFetch = fetch;
const minuteMs = 60_000;
const path = "/v1/proofs/config/chain";
const stale = { name: "NotCurrent", reason: "stale", code: "E_UNAVAILABLE" };
const restarted = { name: "NotCurrent", reason: "restarted", code: "E_TRUST" };

type Reply = string | Response | undefined;

/** Returns the requests that follow. A request without a reply reaches its node. */
function intercept(reply: (url: URL, headers: Headers) => Reply | Promise<Reply> = () => undefined) {
  const requests: { url: URL; headers: Headers }[] = [];
  vi.stubGlobal("fetch", async (url: URL, init: { headers: Headers }) => {
    requests.push({ url, headers: init.headers });
    const given = await reply(url, init.headers);
    return typeof given === "string" ? new Response(given) : (given ?? realFetch(url, init));
  });
  return requests;
}

const replay = (file: string) => intercept((url) => (url.pathname === path ? file : undefined));
const pathsOf = (requests: readonly { url: URL }[]) => requests.map(({ url }) => url.pathname);

const cutOff = (origin: string) => (url: URL, headers: Headers) =>
  url.origin === origin && headers.get("Ledger-Min-Seq") === "latest"
    ? Response.json({ code: "E_UNAVAILABLE", status: 503, detail: "no leader" }, { status: 503 })
    : undefined;

function newMemory(): MemoryStorage {
  const items = new Map<string, string>();
  return { getItem: (name) => items.get(name), setItem: (name, text) => items.set(name, text) };
}

function useChain(...options: string[]) {
  let keys = 0;
  const chain = {
    market: undefined as unknown as Rehearsal,
    policy: "",
    urls: [] as string[],
    newClient: (): LedgerNode => ({ url: chain.urls[0] ?? "", memory: newMemory() }),
    prove: (node: LedgerNode) => proveSubject(node, chain.policy, "config/chain", { ask: "value" }),
    grow: () => addKey(chain.market, "provider", `k${keys++}`),
  };
  beforeAll(() => {
    chain.market = rehearse(...options);
    chain.policy = readFileSync(join(chain.market.directory, "policy.txt"), "utf8");
    chain.urls = chain.market.url.split(",");
  });
  afterAll(() => chain.market?.end());
  return chain;
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function setClock(ms: bigint, laterMs: number): void {
  vi.useFakeTimers({ toFake: ["Date"], now: Number(ms) + laterMs });
}

describe.skipIf(!program)("a proof from a chain on the wall clock (needs CIRCULA_BIN)", () => {
  const chain = useChain("--voters", "3");
  const { newClient, prove, grow } = chain;

  it("takes one confirmed read, and tiles only once the log has grown", async () => {
    const node = newClient();
    setClock((await prove(node)).facts.block.time_ms, 0);
    const requests = intercept();
    await prove(node);
    expect(requests.map(({ headers }) => headers.get("Ledger-Min-Seq"))).toEqual(["latest"]);
    grow();
    await Promise.all([prove(node), prove(node), prove(node)]);
    expect(pathsOf(requests).filter((one) => one !== path)).toEqual([expect.stringMatching(/^\/tile\/0\//)]);
  });

  it("fails on a node that is cut off, with the last proven time, unless stale state is allowed", async () => {
    const { facts } = await prove(newClient());
    intercept(cutOff(newClient().url));
    await expect(prove(newClient())).rejects.toMatchObject({ ...stale, provenMs: facts.block.time_ms });
    await expect(prove(newClient())).rejects.toThrow(/last proven as of 20\d\d-/);
    await prove({ ...newClient(), allowStale: true });
  });

  it("comes from another node with a new session, which never sees the first token", async () => {
    const { seed } = await chain.market.signer("provider", "finance");
    const session = await openSession(
      await connect(chain.urls, { memory: newMemory(), timeoutMs: 120_000 }),
      seed,
    );
    const { url: first, token } = session;
    const requests = intercept(cutOff(first));
    await proveSubject(session, chain.policy, `income/${session.oid}/CNY`, { ask: "value" });
    expect(session.url).not.toBe(first);
    const withToken = requests.filter(({ headers }) => headers.get("Authorization") === `Bearer ${token}`);
    expect(new Set(withToken.map(({ url }) => url.origin))).toEqual(new Set([first]));
  });

  it("reports the refusal of the node that it fails over to", async () => {
    const node = { ...newClient(), urls: chain.urls };
    intercept(cutOff(node.url));
    const income = `income/${chain.market.oid("provider")}/CNY`;
    await expect(proveSubject(node, chain.policy, income, { ask: "value" })).rejects.toMatchObject({
      code: "E_SESSION",
    });
  });

  it("is refused after outage_after_ms, which is proven once", async () => {
    const node = newClient();
    const { facts } = await prove(newClient());
    setClock(facts.block.time_ms, 29 * minuteMs);
    const requests = intercept();
    await prove(node);
    await prove(node);
    expect(pathsOf(requests)).toEqual([path, "/v1/proofs/config/parameters", path]);
    setClock(facts.block.time_ms, 31 * minuteMs);
    await expect(prove(node)).rejects.toMatchObject({ ...stale, provenMs: facts.block.time_ms });
    await prove({ ...node, allowStale: true });
  });

  it("stays too old beside the genesis of a chain with a scripted clock", async () => {
    const { facts } = await prove(newClient());
    const genesis = JSON.parse(await (await fetch(`${newClient().url}/v1/genesis`)).text());
    const scripted = {
      ...decode(Genesis, Buffer.from(genesis.genesis, "base64")),
      clock: "scripted" as const,
    };
    genesis.genesis = Buffer.from(encode(Genesis, scripted)).toString("base64");
    intercept((url) => (url.pathname === "/v1/genesis" ? JSON.stringify(genesis) : undefined));
    setClock(facts.block.time_ms, 31 * minuteMs);
    await expect(prove(newClient())).rejects.toMatchObject(stale);
  });

  it("is refused if it is older than the remembered one, even under the newest checkpoint", async () => {
    const node = newClient();
    const { proof, facts } = await prove(node);
    grow();
    await prove(node);
    replay(proof);
    await expect(prove(node)).rejects.toMatchObject(stale);
    await prove({ ...node, allowStale: true });

    const index = facts.block.first + BigInt(facts.block.entries);
    const inclusion = parseTlogProof(await (await realFetch(`${node.url}/v1/entries/${index}/proof`)).text());
    const paired = JSON.parse(proof);
    paired.block.path = inclusion.path.map(toBase64);
    paired.checkpoint = inclusion.checkpoint;
    replay(`${JSON.stringify(paired, undefined, 2)}\n`);
    await expect(prove(node)).rejects.toMatchObject(stale);
  });

  it("may be older than one that overtook it, which stays remembered", async () => {
    const node = newClient();
    const { proof } = await prove(node);
    intercept(async () => {
      vi.unstubAllGlobals();
      grow();
      await prove(node);
      return proof;
    });
    expect((await prove(node)).proof).toBe(proof);
    replay(proof);
    await expect(prove(node)).rejects.toMatchObject(stale);
  });

  it("must be about the subject, question or record that was requested", async () => {
    const node = newClient();
    const org = `/v1/proofs/org/${chain.market.oid("provider")}`;
    for (const [asked, served] of [
      [`${org}?history=1`, `${org}?history_to=0`],
      [`${org}?before=2030-01-02`, `${org}?before=2030-01`],
      [org, path],
      [`/v1/records/${"ab".repeat(32)}/receipt`, "/checkpoint"],
    ] as const) {
      vi.unstubAllGlobals();
      const { proof } = await fetchProof(node, chain.policy, served);
      intercept((url) => (url.pathname + url.search === asked ? proof : undefined));
      await expect(fetchProof(node, chain.policy, asked), asked).rejects.toThrow("is invalid");
    }
  });

  it("is invalid, and no restart, if the tiles are wrong", async () => {
    const node = newClient();
    await prove(node);
    grow();
    intercept(({ pathname }) =>
      pathname.startsWith("/tile/") ? "x".repeat(32 * Number(pathname.split("/").at(-1))) : undefined,
    );
    await expect(fetchProof(node, chain.policy, path)).rejects.toMatchObject({
      name: "LedgerError",
      code: "E_PROOF",
    });
  });
});

describe.skipIf(!program)("a proof from a chain on a scripted clock (needs CIRCULA_BIN)", () => {
  const chain = useChain("--clock", "scripted", "--time", "2023-05-01");
  const { newClient, prove, grow } = chain;

  it("has no age limit, and needs the genesis once", async () => {
    const node = newClient();
    await prove(node);
    const requests = intercept();
    await prove(node);
    expect(pathsOf(requests)).toEqual([path]);
  });

  it("makes a report that is true at its block, although the ledger changes meanwhile", async () => {
    const { market } = chain;
    const session = await openSession(newClient(), (await market.signer("provider", "finance")).seed);
    let renames = 0;
    intercept(({ pathname }) => {
      if (pathname.startsWith("/v1/proofs/org/") && renames++ === 0)
        market.run("submit", "org", "update", "--name", "Renamed", "-y", "--home", "homes/provider");
      return undefined;
    });
    const { report, block } = await assetReport(session, chain.policy, session.oid, 2023);
    expect(report.holder_name).toBe("Renamed");
    expect(block.height).toBe((await prove(session)).facts.block.height);
  });

  it("fails after a restart from a backup until that is accepted, however long the new log grows", async () => {
    const [node, unaffected] = [newClient(), newClient()];
    await prove(unaffected);
    await restartFromBackup(chain.market, async () => {
      for (let i = 0; i < 3; ++i) grow();
      await prove(node);
    });
    await expect(prove(node)).rejects.toMatchObject(restarted);
    for (let i = 0; i < 4; ++i) grow();
    await expect(prove(node)).rejects.toMatchObject(restarted);
    await expect(prove({ ...node, allowStale: true })).rejects.toMatchObject(restarted);
    // Its checkpoint precedes the backup, so the new log extends it.
    await expect(prove(unaffected)).rejects.toMatchObject(restarted);
    for (const client of [node, unaffected]) acceptRestart(client, chain.policy);
    await Promise.all([prove(node), prove(unaffected)]);
    grow();
    await prove(node);
  });
});
