import { afterEach, expect, test, vi } from "vitest";
import { ask } from "../src/api.ts";

function serve(respond: () => Response) {
  const stub = vi.fn(async (_url: URL, _init: RequestInit) => respond());
  vi.stubGlobal("location", { origin: "http://node.invalid" });
  vi.stubGlobal("localStorage", { getItem: () => "abc" });
  vi.stubGlobal("fetch", stub);
  return stub;
}

afterEach(() => vi.unstubAllGlobals());

test("sends the session token and the browser's credentials", async () => {
  const requests = serve(() => new Response(null, { status: 204 }));
  await ask("/v1/session", { method: "DELETE" });
  const sent = requests.mock.lastCall?.[1];
  expect(sent).toMatchObject({ method: "DELETE", credentials: "same-origin", cache: "no-store" });
  expect(new Headers(sent?.headers).get("Authorization")).toBe("Bearer abc");
});

test("shares a request between readers that ask together, and gives each its own copy", async () => {
  const requests = serve(() => Response.json({ rows: [1] }));
  const [first, second] = await Promise.all([ask("/v1/a"), ask("/v1/a"), ask("/v1/b")]);
  expect(requests).toHaveBeenCalledTimes(2);
  expect(first).toEqual({ rows: [1] });
  expect(second).toEqual(first);
  expect(second).not.toBe(first);
});

test("does not answer a later reader from a request in flight, which may predate a submission", async () => {
  const requests = serve(() => Response.json({}));
  const first = ask("/v1/a");
  await Promise.resolve();
  await Promise.all([first, ask("/v1/a")]);
  expect(requests).toHaveBeenCalledTimes(2);
});

test("aborts a shared request only when every reader has left", async () => {
  const requests = serve(() => Response.json("kept"));
  const leaving = (path: string) => {
    const stop = new AbortController();
    const answer = ask(path, { signal: stop.signal }).catch((fault) => fault.name);
    return { answer, leave: () => stop.abort() };
  };
  const [left, stayed, alone] = [leaving("/v1/a"), leaving("/v1/a"), leaving("/v1/b")];
  left.leave();
  alone.leave();
  const again = ask("/v1/b");
  expect(await Promise.all([left.answer, stayed.answer, alone.answer, again])).toEqual([
    "AbortError",
    "kept",
    "AbortError",
    "kept",
  ]);
  expect(requests.mock.calls.map(([, { signal }]) => signal?.aborted)).toEqual([false, true, false]);
});

test("ends a session that the node has lost, and reads on as a visitor", async () => {
  const responses = [Response.json({ code: "E_SESSION" }, { status: 401 }), Response.json(["public"])];
  const requests = serve(() => responses.shift() as Response);
  const stored = new Map([["circula-session", "abc"]]);
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key),
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  });
  expect(await ask("/v1/browse")).toEqual(["public"]);
  expect(new Headers(requests.mock.lastCall?.[1].headers).has("Authorization")).toBe(false);
  expect(stored.get("circula-session")).toBe("");
});

test("reports a node's error unchanged", async () => {
  const problem = { code: "E_NOT_FOUND", status: 404, title: "Not found", fields: ["id"] };
  serve(() =>
    Response.json(problem, { status: 404, headers: { "Content-Type": "application/problem+json" } }),
  );
  await expect(ask("/v1/status")).rejects.toHaveProperty("problem", problem);
});

test.each([
  [502, "Bad Gateway", "<html>"],
  [403, "Forbidden", '{"code": "denied"}'],
  [200, "OK", "<html>"],
])("recognises a proxy's %i response", async (status, statusText, body) => {
  serve(() => new Response(body, { status, statusText }));
  const problem = { code: "NOT_THE_NODE", title: `${status} ${statusText}` };
  await expect(ask("/v1/status")).rejects.toMatchObject({ problem });
});

test("reports a failed connection, unless the caller aborted", async () => {
  const fault = new TypeError("fetch failed");
  serve(() => {
    throw fault;
  });
  await expect(ask("/v1/status")).rejects.toHaveProperty("problem.code", "NO_ANSWER");
  await expect(ask("/v1/status", { signal: AbortSignal.abort() })).rejects.toHaveProperty(
    "name",
    "AbortError",
  );
});
