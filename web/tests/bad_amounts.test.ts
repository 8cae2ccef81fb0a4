// A missing or malformed amount in a response is an error, never 0.
import { afterEach, expect, test, vi } from "vitest";
import { ask } from "../src/api.ts";
import { availableFunds } from "../src/funds/load.ts";
import { loadPricing } from "../src/messages/pricing.ts";
import { type Hold, heldBefore } from "../src/pages/month/before.ts";
import { loadPayoutContext } from "../src/pages/payout/load.ts";
import { askPortal, type Portal } from "../src/portal/client.ts";

function serve(body: object, init?: ResponseInit) {
  vi.stubGlobal("location", { origin: "http://node.invalid" });
  vi.stubGlobal("localStorage", { getItem: () => null });
  vi.stubGlobal("fetch", async () => Response.json(body, init));
}

afterEach(() => vi.unstubAllGlobals());

const { signal } = new AbortController();
const account = { payee: "A", exchange: "B", currency: "CNY" };

test.each(["", null])("rejects the amount %j from a node or a portal", async (total_minor) => {
  serve({ fields: { total_minor } });
  const message = "total_minor: expected an amount";
  await expect(ask("/v1/subjects/order/or-1")).rejects.toThrow(message);
  await expect(askPortal({ url: "http://portal.invalid" } as Portal, "/v1/threads")).rejects.toThrow(message);
});

test.each<[string, string, () => Promise<unknown>]>([
  ["a balance", "balance_minor", () => availableFunds("A", account, signal)],
  ["a payout", "balance_minor", () => loadPayoutContext(account, signal)],
  ["a negotiation", "total_minor", () => loadPricing("or-1", signal)],
  [
    "a month's holds",
    "amount_minor",
    async () => heldBefore(await ask<Hold>("/v1/subjects/hold/1"), 2, signal),
  ],
])("%s requires %s", async (_, field, load) => {
  const response = {
    subjects: [],
    rules: { in_force: 5 },
    last: { time_ms: "1" },
    fields: { kinds: ["exchange"] },
  };
  serve({ ...response, fields: { ...response.fields, [field]: "0" } });
  await load();
  serve(response);
  await expect(load()).rejects.toThrow(`${field}: expected an amount in the response, found nothing`);
});

test("an account that does not exist has no funds", async () => {
  serve(
    { code: "E_NOT_FOUND", status: 404 },
    { status: 404, headers: { "Content-Type": "application/problem+json" } },
  );
  expect(await availableFunds("A", account, signal)).toBe(0n);
});
