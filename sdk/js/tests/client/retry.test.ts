import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ask } from "../../src/index.ts";

const node = { url: "http://node.invalid" };

function rejectFirst(count: number, retryAfter = "1") {
  let requests = 0;
  const stub = vi.fn(async () =>
    ++requests > count
      ? Response.json("served")
      : Response.json(
          { code: "E_QUOTA", detail: "full" },
          { status: 429, headers: { "Retry-After": retryAfter } },
        ),
  );
  vi.stubGlobal("fetch", stub);
  return stub;
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("repeats a rejected read after Retry-After", async () => {
  const requests = rejectFirst(1, "2");
  const read = ask(node, "/v1/entries");
  await vi.advanceTimersByTimeAsync(1999);
  expect(requests).toHaveBeenCalledTimes(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(await read).toBe("served");
});

it.each([
  ["after 10 attempts", "1", {}, 10],
  ["at once if the delay is long", "3600", {}, 1],
  ["at once for a POST", "1", { method: "POST" }, 1],
] as const)("reports the rejection %s", async (_, retryAfter, question, attempts) => {
  const requests = rejectFirst(10, retryAfter);
  const failure = ask(node, "/v1/entries", question).catch((fault) => fault);
  await vi.runAllTimersAsync();
  expect(await failure).toMatchObject({ code: "E_QUOTA" });
  expect(requests).toHaveBeenCalledTimes(attempts);
});

it("stops waiting when the caller aborts", async () => {
  rejectFirst(1);
  const controller = new AbortController();
  const read = ask({ ...node, signal: controller.signal }, "/v1/entries");
  await vi.advanceTimersByTimeAsync(500);
  controller.abort("left");
  await expect(read).rejects.toBe("left");
});
