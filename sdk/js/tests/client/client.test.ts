import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { hexToBytes } from "@noble/hashes/utils.js";
import { afterEach, describe, expect, it, vi } from "vitest";
import { closeSession } from "../../src/client/close_session.ts";
import { connect } from "../../src/client/connect.ts";
import { followEvents } from "../../src/client/events.ts";
import { ask, askText, type LedgerNode } from "../../src/client/node.ts";
import { openSession } from "../../src/client/session.ts";
import { submit } from "../../src/client/submission.ts";
import { bytesOf, concatBytes, toHex } from "../../src/crypto/bytes.ts";
import { isSignature, publicKey } from "../../src/crypto/ed25519.ts";
import { readEnvelope } from "../../src/records/envelope.ts";
import { golden } from "../vectors.ts";

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
});

interface Asked {
  path: string;
  headers: IncomingMessage["headers"];
  body: string;
}

/** Answers one request after the other, the last answer for ever; `asked` has what came. */
async function nodeThat(...answers: ((response: ServerResponse, origin: string) => void)[]) {
  const asked: Asked[] = [];
  const server = createServer(async (request, response) => {
    const parts: Buffer[] = [];
    for await (const part of request) parts.push(part);
    asked.push({
      path: request.url ?? "",
      headers: request.headers,
      body: Buffer.concat(parts).toString("latin1"),
    });
    answers[Math.min(asked.length, answers.length) - 1]?.(response, node.url);
  });
  servers.push(server);
  await new Promise<void>((resume) => server.listen(0, "127.0.0.1", resume));
  const node: LedgerNode = { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  return { node, asked };
}

const says =
  (answer: object, status = 200) =>
  (response: ServerResponse) =>
    response.writeHead(status).end(JSON.stringify(answer));

describe("a question to a node", () => {
  it("that is refused says why and what to do", async () => {
    const { node } = await nodeThat(
      says(
        {
          title: "Too much",
          status: 429,
          detail: "8 at once",
          message: { id: "{} at once", arguments: ["8"] },
          remedy: "Wait.",
          code: "E_QUOTA",
          retryable: true,
          fields: ["limit"],
        },
        429,
      ),
    );
    await expect(ask(node, "/v1/status")).rejects.toMatchObject({
      code: "E_QUOTA",
      message: "limit: 8 at once",
      userMessage: { id: "{} at once", arguments: ["8"] },
      remedy: "Wait.",
      retryable: true,
    });
  });

  it("carries the session's token", async () => {
    const { node, asked } = await nodeThat(says({}));
    await ask({ ...node, token: "abc" }, "/v1/whoami");
    expect(asked[0]?.headers.authorization).toBe("Bearer abc");
  });

  it("is E_CONNECT when no node is there, or something else", async () => {
    const { node } = await nodeThat((response) => response.writeHead(502).end("<html>"));
    await expect(ask(node, "/v1/status")).rejects.toMatchObject({ code: "E_CONNECT" });
    await expect(askText({ url: "http://127.0.0.1:1" }, "/")).rejects.toMatchObject({ code: "E_CONNECT" });
  });
});

it.each(["https://user:s3cret@127.0.0.1:1", "https://user:s3cret/,x@127.0.0.1:1", "user:s3cret@127.0.0.1:1"])(
  "refuses the credentials in %s without quoting them",
  async (url) => {
    const refusal = { code: "E_USAGE", detail: "the node's URL contains a user name or password; remove it" };
    await expect(connect(url)).rejects.toMatchObject(refusal);
    await expect(ask({ url }, "/v1/status")).rejects.toMatchObject(refusal);
  },
);

describe("connect()", () => {
  const notReady = says({ code: "E_UNAVAILABLE", detail: "catching up" }, 503);

  it("skips nodes that fail or are not ready", async () => {
    const nodes = await Promise.all([
      nodeThat((response) => response.destroy()),
      nodeThat(notReady),
      nodeThat(says({})),
      nodeThat(says({})),
    ]);
    const urls = nodes.map(({ node }) => node.url);
    const fetchOptions = { headers: { gateway: "a" } };
    expect(await connect(urls.join(", "), { fetchOptions, timeoutMs: 120_000 })).toEqual({
      url: urls[2],
      urls,
      fetchOptions,
    });
    expect(nodes.map(({ asked }) => asked[0]?.headers)).toMatchObject([
      ...Array(3).fill(fetchOptions.headers),
      undefined,
    ]);
  });

  it("prefers a node with views, and falls back to one without", async () => {
    const answers = [says({ views: false }), says({ views: true }), notReady];
    const [voter, learner, behind] = await Promise.all(
      answers.map(async (one) => (await nodeThat(one)).node.url),
    );
    expect(await connect(`${voter},${learner}`, { timeoutMs: 120_000 })).toMatchObject({ url: learner });
    expect(await connect(`${voter},${behind}`, { timeoutMs: 120_000 })).toMatchObject({ url: voter });
  });

  it("reports why no node is ready", async () => {
    const { url } = (await nodeThat(notReady)).node;
    await expect(connect([url], { timeoutMs: 120_000 })).rejects.toThrow(`${url}: catching up`);
    const silent = (await nodeThat()).node.url;
    await expect(connect(silent, { timeoutMs: 1 })).rejects.toThrow("no response within 1 ms");
    await expect(connect(silent, { signal: AbortSignal.abort("stopped") })).rejects.toBe("stopped");
  });

  it("rejects invalid URLs", async () => {
    for (const urls of ["", [], "node:8401", "http://"])
      await expect(connect(urls)).rejects.toMatchObject({ code: "E_USAGE" });
  });
});

describe("followEvents()", () => {
  it("advances past empty pages, and stops within a page when aborted", async () => {
    const { node, asked } = await nodeThat(
      says({ events: [], after: "7" }),
      says({ events: [{ index: "9" }], after: "12" }),
      says({ events: [{ index: "13" }, { index: "14" }], after: "14" }),
    );
    const controller = new AbortController();
    const events = followEvents({ ...node, signal: controller.signal }, { after: "latest", type: 23 });
    for (const index of ["9", "13"]) expect((await events.next()).value).toEqual({ index });
    controller.abort("stopped");
    await expect(events.next()).rejects.toBe("stopped");
    expect(asked.map(({ path }) => path)).toEqual(
      ["latest", "7", "12"].map((after) => `/v1/events?wait_ms=25000&after=${after}&type=23`),
    );
  });
});

describe("a session", () => {
  const seed = new Uint8Array(32).fill(5);
  const chain = new Uint8Array(32).fill(7);
  const nonce = "ab".repeat(32);
  const challenge = (origin: string) => ({
    nonce,
    expires_ms: "1682899199007",
    origin,
    chain_id: toHex(chain),
    version: "0.6.0",
  });

  const opens = (token: string) => [
    (response: ServerResponse, origin: string) => says(challenge(origin))(response),
    says({ token, expires_ms: "5", oid: "919900000000000018" }, 201),
  ];
  const ended = says({ code: "E_SESSION", detail: "the session has ended" }, 401);
  const tokensFor = (asked: Asked[]) =>
    asked.filter(({ path }) => path === "/v1/tasks").map(({ headers }) => headers.authorization);

  it("is renewed when the node has lost it, until it is closed", async () => {
    const { node, asked } = await nodeThat(
      ...opens("a"),
      ended,
      ...opens("b"),
      says(["task"]),
      says({}),
      ended,
    );
    const session = await openSession(node, seed);
    expect(await ask(session, "/v1/tasks")).toEqual(["task"]);
    expect(structuredClone(session).token).toBe("b");
    await closeSession(session);
    await expect(ask(session, "/v1/tasks")).rejects.toMatchObject({ code: "E_SESSION" });
    expect(tokensFor(asked)).toEqual(["Bearer a", "Bearer b", "Bearer b"]);
    expect(asked).toHaveLength(8);
  });

  it("is renewed before its end, once for concurrent requests", async () => {
    const { node, asked } = await nodeThat(...opens("a"), ...opens("b"), says(["task"]));
    const session = await openSession(node, seed);
    const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 55 * 60_000);
    await Promise.all([ask(session, "/v1/tasks"), ask(session, "/v1/tasks")]).finally(() =>
      clock.mockRestore(),
    );
    expect(tokensFor(asked)).toEqual(["Bearer b", "Bearer b"]);
    expect(asked).toHaveLength(6);
  });

  it("is opened with a signature for the address that was opened", async () => {
    const { node, asked } = await nodeThat(
      (response, origin) => says(challenge(origin))(response),
      says({ token: "abc", expires_ms: "5", oid: "919900000000000018" }, 201),
    );
    const session = await openSession(node, seed, chain);
    expect(session).toEqual({ ...node, token: "abc", oid: "919900000000000018", expiresMs: 5n });
    const sent = JSON.parse(asked[1]?.body ?? "");
    // docs/reference/formats.md, section 3: u16 length || origin || nonce || u64 expires_ms
    const statement = concatBytes(
      bytesOf("circula/v1/session\n"),
      chain,
      Uint8Array.of(0, node.url.length),
      bytesOf(node.url),
      hexToBytes(nonce),
      hexToBytes("00000187d49be41f"),
    );
    expect(isSignature(hexToBytes(sent.signature), statement, publicKey(seed))).toBe(true);
  });

  it("is refused to a server that passes on the challenge of another one", async () => {
    const { node, asked } = await nodeThat(says(challenge("http://127.0.0.1:8401")));
    await expect(openSession(node, seed)).rejects.toThrow("nothing was signed");
    expect(asked).toHaveLength(1);
  });

  it("is refused to a node of another chain", async () => {
    const { node, asked } = await nodeThat((response, origin) => says(challenge(origin))(response));
    await expect(openSession(node, seed, new Uint8Array(32))).rejects.toMatchObject({ code: "E_CHAIN" });
    expect(asked).toHaveLength(1);
  });
});

describe("an envelope", () => {
  const envelope = readEnvelope(hexToBytes(golden.envelope.message), hexToBytes(golden.genesis.chain_id));
  const id = golden.envelope.envelope_id;

  it("is sent once, and asked for until it is final", async () => {
    const final = { envelope: id, status: "final", height: "3", records: [] };
    const { node, asked } = await nodeThat(
      says({ envelope: id, status: "pending", waits_for: "a leader" }, 202),
      says({ envelope: id, status: "ordered" }),
      says(final),
    );
    expect(await submit(node, envelope)).toMatchObject(final);
    expect(asked.map(({ path }) => path.replace(/\?.*/, ""))).toEqual([
      "/v1/records",
      `/v1/records/${id}/status`,
      `/v1/records/${id}/status`,
    ]);
    expect(asked[0]?.body).toBe(Buffer.from(envelope.bytes).toString("latin1"));
    expect(asked[0]?.path).toContain(`chain=${golden.genesis.chain_id}`);
  });

  it("is not sent to a list of URLs", async () => {
    const { url } = (await nodeThat()).node;
    await expect(submit({ url: `${url},${url}` }, envelope)).rejects.toThrow(/choose one with connect\(\)$/);
  });

  it("whose answer is lost is not sent again; the error says what to ask for", async () => {
    const { node, asked } = await nodeThat((response) => response.destroy());
    await expect(submit(node, envelope)).rejects.toThrow(`ask for the status of ${id}`);
    expect(asked).toHaveLength(1);
  });
});
