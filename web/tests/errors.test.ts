// Errors on Chinese pages. The C++ tests provoke every code, and record the errors in tests/vectors/errors.jsonl.

import { readdirSync, readFileSync } from "node:fs";
import { buildRecord, type Code, Listing, objectId, publicKey, toHex, type UserMessage } from "circula";
import type { Page } from "playwright-core";
import { describe, expect, test, vi } from "vitest";
import { outcomes } from "../../sdk/js/src/generated/outcomes.ts";
import { forCustomers } from "../src/components/errors/for_customers.ts";
import { translate } from "../src/components/errors/translate.ts";
import { nodes, status, subject, task } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";
import { englishIn } from "./english.ts";

interface Sample {
  readonly code: Code;
  readonly detail: string;
  readonly message?: UserMessage;
}

const root = new URL("../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), "utf8");
const codesIn = (file: string, row: RegExp) =>
  Array.from(read(`ledger/values/${file}`).matchAll(row), ([, code]) => code);

const samples: Sample[] = read("tests/vectors/errors.jsonl")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));
const executionCodes = codesIn("outcome_table.inc", /(E_\w+), kExecution/g);
const refusals = samples.filter(({ code }) => executionCodes.includes(code));
const catalogue = new Map(
  readdirSync(new URL("definitions/locale/zh", root)).flatMap((file) =>
    Object.entries<string>(JSON.parse(read(`definitions/locale/zh/${file}`))),
  ),
);
const message = (id: string, ...values: UserMessage["arguments"]): UserMessage => ({ id, arguments: values });

describe("a message", () => {
  const entries = new Map([
    ["{} owes {}", "{1}：{0} 欠款"],
    ["unknown {}", "未知的{0:t}"],
    ["payout account", "收款账户"],
    ["twice {}", "{0}{0}"],
  ]);
  const nested = (id: string, depth: number) =>
    Array.from({ length: depth }).reduce<UserMessage>((inner) => message(id, inner), message(""));

  test.each([
    [message("{} owes {}", "payout account", "{0} $&"), "{0} $&：payout account 欠款"],
    [message("unknown {}", "payout account"), "未知的收款账户"],
    [message("unknown {}", "constructor"), "未知的constructor"],
    [message("{}/{}", "a", message("\n unknown {}", "b")), "a/\n 未知的b"],
  ])("is translated by its id: %j", (given, text) => {
    expect(translate(given, entries)).toBe(text);
  });

  test.each<[string, unknown]>([
    ["a finished sentence", message("buyer owes much")],
    ["an unknown part", message("unknown {}", message("new {}", "a"))],
    ["an unknown phrase", message("unknown {}", "bank account")],
    ["a missing argument", message("unknown {}")],
    ["null", null],
    ["a numeric id", { id: 1 }],
    ["a numeric argument", { id: "{}", arguments: [1] }],
    ["arguments that are no list", { id: "{}", arguments: "a" }],
    ["a long argument", message("{}", "a".repeat(1e6))],
    ["deep nesting", nested("{}", 100_000)],
    ["exponential growth", nested("twice {}", 60)],
  ])("has no translation with %s", (_, given) => {
    expect(translate(given, entries)).toBeUndefined();
  });
});

test("every code has a provoked error, a Chinese cause and a Chinese remedy", () => {
  const covered = [
    ...samples.map(({ code }) => code),
    ...codesIn("outcome_tests.inc", /^CIRCULA_RESERVED\((\w+)/gm),
  ];
  expect(Object.keys(outcomes).filter((code) => !covered.includes(code))).toEqual([]);
  expect(samples.filter((sample) => !translate(sample.message, catalogue))).toEqual([]);
  const texts = Object.values(outcomes).flatMap(({ cause, remedy }) => [cause, remedy]);
  expect(texts.filter((text) => !catalogue.has(text))).toEqual([]);
});

describePages("errors in Chinese", (pages) => {
  const buyer = "919900000000000106";
  const listing = "ls-j05srzwaq43mqd67qgtf2fdhz0";
  const author = publicKey(new Uint8Array(32).fill(1));
  const key = subject(`key/${toHex(author)}`, {
    oid: buyer,
    usage: "cdo",
    not_before_s: "0",
    not_after_s: "0",
    revoked_at_s: "0",
  });
  const fromOlderNode: Sample = { code: "E_FUNDS", detail: "the buyer has too little money" };

  /** Changes to `node` affect later responses. */
  async function open(next: string, answers: object = {}) {
    const node: Record<string, unknown> = {
      "/v1/status": { ...status, chain_id: "07".repeat(32), rules: { in_force: 2 } },
      "/v1/nodes": nodes,
      "/v1/whoami": { oid: buyer, name: "港湾数据", kinds: ["buyer"], reads: "own" },
      "/v1/subjects": { subjects: [] },
      ...answers,
    };
    const page = await pages.open(`#/sign-in/token?${new URLSearchParams({ next })}`, node, {
      language: "zh",
    });
    await page.waitForURL(({ hash }) => !hash.startsWith("#/sign-in"));
    return { page, node };
  }
  const go = (page: Page, address: string) => page.evaluate((hash) => location.assign(hash), address);
  const press = (page: Page, name: string) =>
    page.locator("main button", { hasText: name }).dispatchEvent("click");
  const asProblem = (sample: Sample) => {
    const { en, remedy } = outcomes[sample.code];
    return problem(400, sample.code, { ...sample, title: en, remedy });
  };

  /** Waits for the translated detail. Without a message, expects the code's cause and fix, and the collapsed original. */
  async function expectExplained(page: Page, selector: string, { code, detail, message }: Sample) {
    const cause = message ? translate(message, catalogue) : catalogue.get(outcomes[code].cause);
    const aroundTimes = String(cause)
      .split(/\d{4}-\d\d-\d\dT[\d:.+]+Z?/)
      .map(forCustomers);
    const shown = aroundTimes.reduce((found, hasText) => found.filter({ hasText }), page.locator(selector));
    const text = await shown.innerText();
    expect.soft(text).not.toMatch(/ppm|\d\dT\d\d:|\/v1\//);
    // A veto ends with the regulator's own reason, which is never translated.
    const userText = code === "E_VETOED" ? String(message?.arguments.at(-1)) : "";
    expect.soft(englishIn(text.replace(userText, "")), text).toEqual([]);
    expect
      .soft(
        aroundTimes.reduce((rest, part) => rest.replace(part, ""), text),
        "a remedy for the command line",
      )
      .not.toMatch(/`|--\w/);
    if (message) return;
    expect(text).toContain("请先在该交易机构入金");
    expect(await shown.locator("details:not([open]) [lang=en]").textContent()).toBe(detail);
  }

  test("a problem response, for every code", async () => {
    const ownWords: Partial<Record<Code, string>> = {
      E_NOT_PARTY: "无权查看",
      E_WITHHELD: "屏蔽",
      E_SESSION: "请先登录",
    };
    const { page, node } = await open("#/nodes");
    for (const [at, sample] of [...samples, fromOlderNode].entries()) {
      const id = `abcdef${at}`;
      node[`/v1/records/${id}/status`] = asProblem(sample);
      await go(page, `#/record/${id}`);
      const hasText = ownWords[sample.code];
      if (hasText) expect(englishIn(await page.locator("main", { hasText }).innerText())).toEqual([]);
      else await expectExplained(page, `main:has-text("${sample.code}")`, sample);
    }
    expect(await barriers(page)).toEqual([]);
  });

  test("a refused dry run, for every execution code", async () => {
    const { page, node } = await open(`#/new/listing%20resume?resume.listing=${listing}`, {
      "/v1/subjects/config/chain": subject("config/chain", { active: [{ type: 15, version: 1 }] }),
      "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
      "/v1/related": (query: URLSearchParams) => ({ subjects: query.get("kind") === "key" ? [key] : [] }),
    });
    for (const [at, sample] of [...refusals, fromOlderNode].entries()) {
      node["/v1/dryrun"] = { records: [{ ...sample, requirements: [] }] };
      await press(page, at ? "重新检查" : "核对");
      await expectExplained(page, `.refusal:has-text("${sample.code}")`, sample);
    }
  });

  test("a stored outcome, for every execution code", async () => {
    const record = "ab".repeat(32);
    const bytes = buildRecord(Listing, { resume: { listing: objectId("listing", listing) } }, { author });
    const content = {
      bytes: Buffer.from(bytes).toString("base64url"),
      author: { key: toHex(author) },
      signers: [],
      effects: [],
    };
    const { page, node } = await open("#/nodes", {
      "/v1/blocks/1": { size: "1000" },
      "/v1/entries/999": {
        kind: "block",
        index: "999",
        first: "0",
        height: "1",
        time_ms: status.ledger_time_ms,
      },
    });
    for (const [at, sample] of [...refusals, fromOlderNode].entries()) {
      const { code } = sample;
      const { number: outcome, zh } = outcomes[code];
      const index = String(at);
      node[`/v1/entries/${at}`] = {
        kind: "record",
        record,
        envelope: record,
        type: 15,
        height: "1",
        index,
        code,
        outcome,
      };
      node[`/v1/records/${record}`] = { ...content, ...sample, index };
      await go(page, `#/record/${record}?entry=${at}`);
      await expectExplained(page, `main [role=alert]:has-text("${zh}")`, sample);
    }
  });

  test("a blocked step of a deal, and refused access to its data", async () => {
    const recorded = JSON.parse(read("web/tests/recorded/deal.json"));
    const id = "ct-73y92sn9xhshpq800rm2tznc8r";
    const deal = recorded[`/v1/subjects/contract/${id}`];
    for (const blocked of [
      { ...fromOlderNode, message: message("a dispute requires a ground") },
      fromOlderNode,
    ]) {
      const tasks = [task("deliver", [deal.fields.seller], "2026-07-01T00:00", { blocked, milestone: 2 })];
      const denied = { ...blocked, allowed: false };
      const { page } = await open(`#/deal/${id}`, {
        ...recorded,
        "/v1/whoami": { oid: deal.fields.buyer, name: "港湾数据", kinds: ["buyer"], reads: "own" },
        "/v1/tasks": { subjects: [{ ...deal, tasks }] },
        "/v1/entitlements": { entitlements: [{ files: denied, api: denied }] },
      });
      await expectExplained(page, '.banner:has-text("当前无法办理")', blocked);
      await expectExplained(page, '.banner:has-text("E_FUNDS")', blocked);
    }
  });

  test.each([
    [
      "an unknown code",
      problem(400, "E_NEW", { title: "A new kind of error", detail: {}, message: 7, remedy: "Do it again." }),
      "告知节点运维方",
    ],
    ["a catalogue that fails to load", asProblem(fromOlderNode), "未能加载错误说明"],
  ])("%s", async (name, answer, hasText) => {
    const { page } = await open("#/nodes", { "/v1/records/abcdef/status": answer });
    if (name.includes("catalogue")) await page.route("**/chinese-*.js", (route) => route.abort());
    await go(page, "#/record/abcdef");
    expect(englishIn(await page.locator("main", { hasText }).innerText())).toEqual([]);
  });
});

test.each([
  ["A holds only 400000 ppm, not 1,000,000", "A holds only 40%, not 100%"],
  ["919900000000000018 holds 5 ppm of as-01h2", "919900000000000018 holds 0.0005% of as-01h2"],
  ["Correct the request. The parameters are described in /v1/openapi.json.", "Correct the request."],
  ["no folder was delivered; GET /v1/access lists the files", "no folder was delivered"],
  ["请更正请求。参数说明见 /v1/openapi.json。", "请更正请求。"],
  ["the payout waits until 2026-06-08T09:30:00+08:00", "the payout waits until 8 June 2026, 09:30"],
])("a customer reads %s without a programmer's terms", (text, shown) => {
  vi.stubGlobal("localStorage", { "circula-language": "en" });
  expect(forCustomers(text).replaceAll(/\s/g, " ")).toBe(shown);
});
