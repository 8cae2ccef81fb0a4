// What docs/reference/income.md says of the file of `revenue evaluate`.
import { describe, expect, it } from "vitest";
import { evaluateDocument } from "../../src/income/document.ts";
import { evaluate, LedgerError } from "../../src/index.ts";

const sale = '{"type": "revenue", "id": "s1", "product": "index", "time": 1700000000, "amount": 10}';
const split = '{"kind": "split", "payees": [{"party": "provider", "ppm": 1000000}]}';

function documentOf({ events = sale, step = split, more = "" }) {
  return `{"format": "revenue-cases", "version": 1, ${more} "cases": [{"agreements": [{"agreement": "sales",
    "version": 1, "product": "index", "effective_from": 0, "rounding": "lrm", "steps": [${step}]}], "events": [${events}]}]}`;
}

function errorOf(json: string): LedgerError {
  try {
    evaluateDocument(json);
  } catch (fault) {
    if (fault instanceof LedgerError) return fault;
    throw fault;
  }
  throw new Error("nothing was refused");
}

interface Expected {
  agreements: object[];
  results: { error?: string }[];
  totals: object;
}
const first = (json: string): Expected => JSON.parse(evaluateDocument(json)).cases[0].expected;

describe("a document of cases", () => {
  it.each([
    ["a missing field", { events: sale.replace('"id": "s1", ', "") }, "cases[0].events[0].id"],
    ["an unknown field", { events: sale.replace("id", "no") }, "cases[0].events[0].no"],
    ["a fraction", { events: sale.replace("10}", "10.0}") }, "cases[0].events[0].amount"],
    ["an exponent", { events: sale.replace("10}", "1e1}") }, "cases[0].events[0].amount"],
    [
      "more than 64 bits",
      { events: sale.replace("10}", "9223372036854775808}") },
      "cases[0].events[0].amount",
    ],
    [
      "a text for a number",
      { step: split.replace("1000000", '"1"') },
      "cases[0].agreements[0].steps[0].payees[0].ppm",
    ],
    ["an unknown type of event", { events: sale.replace("revenue", "gift") }, "cases[0].events[0].type"],
    ["a key that stands twice", { more: '"share": "ppm", "share": "ppm",' }, "line 1, column 66"],
    ["a list for an object", { events: "[]" }, "cases[0].events[0]"],
    ["a share that is no ppm", { more: '"share": "percent",' }, "share"],
  ])("is refused for %s", (_, parts, field) => {
    expect(errorOf(documentOf(parts))).toMatchObject({ code: "E_FORMAT", field });
  });

  it("is refused when a total leaves 64 bits", () => {
    const most = sale.replace("10}", "9000000000000000}");
    const events = Array.from({ length: 1025 }, (_, i) => most.replace("s1", `s${i}`));
    expect(errorOf(documentOf({ events: events.join() }))).toMatchObject({
      code: "E_AMOUNT",
      field: "cases[0].expected.totals.provider",
    });
    expect(evaluateDocument(documentOf({ events: events.slice(1).join() }))).toContain(
      '"totals":{"provider":9216000000000000000}',
    );
  });

  it("refuses sales beyond the years 1 to 9999, and of more than 65,535 lines", () => {
    const times = [-62_135_625_601n, -62_135_625_600n, 253_402_271_999n, 253_402_272_000n];
    const sales = times.map((time, i) => sale.replace("s1", `s${i}`).replace("1700000000", `${time}`));
    const errors = (json: string) => first(json).results.map(({ error = "" }) => error);
    expect(errors(documentOf({ events: sales.join() }))).toEqual(["E_TIME", "E_NO_AGREEMENT", "", "E_TIME"]);

    const fees = Array.from({ length: 65_534 }, () => '{"kind": "fixed", "payee": "exchange", "amount": 1}');
    const events = sale.replace("10}", "100000}");
    expect(errors(documentOf({ events, step: [...fees, split].join() }))).toEqual([""]);
    expect(errors(documentOf({ events, step: [...fees, fees[0], split].join() }))).toEqual(["E_LIMIT"]);
  });

  it("keeps its other fields, and reads null as absent", () => {
    const json = documentOf({ more: '"note": [1.5, "\\u4e2d", 12345678901234567890],' });
    expect(evaluateDocument(json)).toContain('"note":[1.5,"中",12345678901234567890]');
    const capped = split.replace("}]", ', "cap": null}]');
    expect(first(documentOf({ step: capped })).totals).toEqual({ provider: 10 });
  });

  it("leaves out an agreement with a word that is not known", () => {
    const step = '{"kind": "tip", "whatever": 1}';
    expect(first(documentOf({ step }))).toMatchObject({
      agreements: [{ agreement: "sales", version: 1, ok: false, error: "E_STEPS" }],
      results: [{ id: "s1", ok: false, error: "E_NO_AGREEMENT" }],
    });
  });

  it("has payees and keys with any name", () => {
    const step = split.replace("provider", "__proto__");
    expect(evaluateDocument(documentOf({ step }))).toContain('"totals":{"__proto__":10}');
  });
});

describe("a scenario", () => {
  const { cases } = JSON.parse(documentOf({}));

  it("takes numbers of JavaScript as far as they are exact", () => {
    expect(evaluate(cases[0]).totals).toEqual({ provider: 10n });
    const inexact = { ...cases[0], events: [{ ...cases[0].events[0], amount: 2 ** 53 }] };
    expect(() => evaluate(inexact)).toThrow("events[0].amount: expected a 64-bit integer");
  });
});
