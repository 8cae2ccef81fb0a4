import { afterEach, expect, it, vi } from "vitest";
import { ask } from "../../src/client/node.ts";
import { operationReportSteps } from "../../src/content/operation_report.ts";
import type { BundleFacts } from "../../src/proof/bundle_facts.ts";

function receive(body: object) {
  vi.stubGlobal("fetch", async () => Response.json(body));
  return ask({ url: "http://node.invalid" }, "/v1/related");
}

afterEach(() => vi.unstubAllGlobals());

it.for([[""], [" "], ["0x10"], ["1.50"], [null], [false], [[]], [0.5], [2 ** 53]])(
  "rejects the amount %j",
  async ([value]) => {
    for (const field of ["amount_minor", "price_micros"])
      await expect(receive({ rows: [{ fields: { [field]: value } }] })).rejects.toMatchObject({
        code: "E_FORMAT",
        field,
      });
  },
);

it("returns valid amounts unchanged", async () => {
  const lines = [{}, { amount_minor: "0" }, { amount_minor: "-9223372036854775808" }];
  const body = { lines, settled_minor: { CNY: "12" }, next: null };
  expect(await receive(body)).toEqual(body);
});

it("does not report a revenue of 0 for totals that it cannot decode", () => {
  const steps = operationReportSteps(new Uint8Array(16), 2026);
  steps.next();
  const facts = { block: { time_ms: 1n }, value: { content: { bytes: Uint8Array.of(0xff) } } };
  expect(() => steps.next(facts as unknown as BundleFacts)).toThrow(
    "cannot decode the amounts of operation_year/",
  );
});
