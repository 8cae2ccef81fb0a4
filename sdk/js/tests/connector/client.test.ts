import { decodeJwt } from "jose";
import { afterEach, expect, it, vi } from "vitest";
import { downloadLink, fetchAccess, fileUrl, revokeTokens } from "../../src/connector/client.ts";
import { accessToken } from "../../src/connector/token.ts";

const client = {
  url: "https://data.example.com",
  chainId: new Uint8Array(32).fill(2),
  subject: "ct-73y92sn9xhshpq800rm2tznc8r",
  key: new Uint8Array(32).fill(1),
};
const file = { milestone: 2, name: "客流 #1.csv", size_bytes: "12", digest: "ab".repeat(32) };

/** Replaces fetch(), and returns the claims of the tokens that it receives. */
function respond(body: (claims: { before?: number }) => unknown, status = 200) {
  const received: { before?: number }[] = [];
  vi.stubGlobal("fetch", async (_: URL, { headers }: { headers: Headers }) => {
    const claims = decodeJwt<{ before?: number }>(headers.get("Authorization")?.replace("Bearer ", "") ?? "");
    received.push(claims);
    return Response.json(body(claims), { status });
  });
  return received;
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

it("builds URLs with an encoded name, and a link token for 24 hours", async () => {
  const path = "2/%E5%AE%A2%E6%B5%81%20%231.csv";
  expect(fileUrl(client, file)).toBe(`https://data.example.com/v1/files/${path}`);
  const [, token = "", rest] = /\/v1\/links\/([^/]+)\/(.*)/.exec(await downloadLink(client, file)) ?? [];
  const { scope, iat = 0, exp } = decodeJwt<{ scope: string }>(token);
  expect([rest, scope, exp]).toEqual([path, "link", iat + 86_400]);
});

it("sends no token without HTTPS", async () => {
  const received = respond(() => ({ files: [] }));
  await expect(fetchAccess({ ...client, url: "http://data.example.com" })).rejects.toThrow("requires https");
  expect(received).toEqual([]);
});

it("throws the connector's refusal", async () => {
  respond(() => ({ code: "E_FROZEN", status: 403, detail: "the title is frozen" }), 403);
  await expect(fetchAccess(client)).rejects.toMatchObject({ code: "E_FROZEN", status: 403 });
});

it.each([
  null,
  {},
  { files: [null] },
  { files: [{ ...file, milestone: "../1" }] },
  { files: [{ ...file, size_bytes: "many" }] },
  { files: [{ ...file, name: "\ud800" }] },
  { files: [], folder: { first: 1, newest: "../1", revisions: [] } },
  {
    files: [],
    folder: { first: 1, newest: 1, revisions: [{ n: 1, files: 1, time_s: "now", size_bytes: "1" }] },
  },
  { files: [], api: { url: "javascript:alert(1)" } },
])("refuses the response %j", async (body) => {
  respond(() => body);
  await expect(fetchAccess(client)).rejects.toThrow("no valid response from a connector");
});

it("revokes the tokens of this second, and returns once a new token is valid", async () => {
  vi.useFakeTimers({ now: 1_800_000_000_250 });
  const received = respond(({ before }) => ({ before_s: String(before) }));
  const next = revokeTokens(client).then(() => accessToken(client, 60));
  await vi.waitUntil(() => vi.getTimerCount() > 0, { interval: 0, timeout: 120_000 });
  await vi.runAllTimersAsync();
  expect(received).toMatchObject([{ scope: "revoke", before: 1_800_000_001 }]);
  expect(decodeJwt(await next).iat).toBe(1_800_000_001);
});

it("reports a revocation that was not confirmed, and refuses milliseconds", async () => {
  respond(() => ({ before_s: "999" }));
  await expect(revokeTokens(client, 1000)).rejects.toMatchObject({ code: "E_CONNECT" });
  await expect(revokeTokens(client, Date.now())).rejects.toThrow("whole seconds");
});
