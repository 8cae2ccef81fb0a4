import { readFileSync } from "node:fs";
import { toHex } from "circula";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { parseObjectId } from "../../sdk/js/src/values/object_id.ts";
import { dayAfter, endOfDay, startOf } from "../src/titles/day.ts";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages, type View } from "./browser.ts";
import { expectRows } from "./rows.ts";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}`, import.meta.url), "utf8");
const ms = (day: string) => String(Date.parse(`${day}T09:00:00+08:00`));
const seconds = (day: string) => String(Number(ms(day)) / 1000);

const id = "as-h16405yyhrjt4qd0yawbxnk48r";
const [twin, source] = ["as-116405yyhrjt4qd0yawbxnk48r", "as-216405yyhrjt4qd0yawbxnk48r"];
const certificate = "R1-2026-000007-M";
const harbour = "91990000000000008X";
const river = "919900000000000091";

type Event = readonly [day: string, type: number, fields: object];

function history(key: string, events: readonly Event[]) {
  const rows = events.map(([day, type, fields], seq) => ({
    seq: String(seq),
    index: String(Number(seconds(day)) + seq),
    type,
    time_ms: ms(day),
    record: "ab".repeat(32),
    fields,
  }));
  const inHex = key.replace(/[a-z]{2}-\w{26}/, (object) => toHex(parseObjectId(object).id));
  return { [`/v1/history/${key}`]: { subject: key, rows }, [`/v1/history/${inHex}`]: { subject: key, rows } };
}

const issued: Event = ["2026-01-05", 806, { registrar: harbour, valid_to_s: seconds("2029-01-04") }];
const opened: Event = ["2026-01-05", 808, { certificate, holders: [{ oid: harbour, ppm: 1_000_000 }] }];
const sold: Event = ["2026-05-01", 1101, { from: harbour, to: [{ oid: river, ppm: 300_000 }], ppm: 300_000 }];

interface Told {
  readonly certificate?: readonly Event[];
  readonly title?: object;
  readonly sources?: readonly object[];
  readonly others?: readonly string[];
}

/** The mock has no proofs, so the page shows its histories as unverified. A title of "Harbour Data", who has sold 30% of each right on 1 May. */
function answers({ certificate: events = [issued], title = {}, others = [], sources = [] }: Told = {}) {
  const description = {
    title: "Tide tables",
    summary: "",
    sources,
    content: { digest: "d1", salted: false },
  };
  const other = { applicant: river, certificate, valid_to_s: seconds("2028-01-01"), status: "certified" };
  const organisation = (oid: string, name: string) => ({
    [`/v1/subjects/org/${oid}`]: subject(`org/${oid}`, { profile: { name } }),
    ...history(`org/${oid}`, [["2026-01-01", 101, { profile: { name } }]]),
  });
  return {
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/related": { subjects: [] },
    "/v1/subjects": { subjects: [] },
    [`/v1/subjects/asset/${id}`]: subject(`asset/${id}`, {
      applicant: harbour,
      description,
      certificate,
    }),
    ...organisation(harbour, "Harbour Data"),
    ...organisation(river, "River Data"),
    ...history(`asset/${id}`, [
      ["2026-01-01", 601, { applicant: harbour, description }],
      ["2026-01-02", 801, { notice_ends_s: seconds("2026-01-05") }],
      ["2026-01-05", 803, { certificate }],
    ]),
    ...history(`certificate/${certificate}`, events),
    ...history(`title/${id}`, [["2026-01-05", 812, { data: "d1", ...title }]]),
    ...Object.assign(
      {},
      ...["H", "U", "O"].map((letter) => history(`right/${id}/${letter}`, [opened, sold])),
    ),
    ...history("data/d1", [["2026-01-05", 603, { assets: [id, ...others] }]]),
    ...Object.fromEntries(others.map((one) => [`/v1/subjects/asset/${one}`, subject(`asset/${one}`, other)])),
    ...Object.assign({}, ...others.map((one) => history(`asset/${one}`, [["2026-01-05", 803, other]]))),
  };
}

test("a day lasts until midnight at UTC+8, and one that has not been has no copy", () => {
  const nowMs = Date.parse("2026-05-02T03:00:00+08:00");
  expect(endOfDay("2026-05-01", nowMs)).toBe(Date.parse("2026-05-01T23:59:59.999+08:00"));
  expect(endOfDay("2026-05-02", nowMs)).toBe(nowMs);
  for (const day of ["2026-05-03", "2026-02-30", "0002-05-01", "1 May", ""])
    expect(endOfDay(day, nowMs)).toBeUndefined();
  expect(dayAfter("2026-12-31")).toBe("2027-01-01");
});

describePages("a title", (pages) => {
  const open = (told: Told, query = "", view: View = {}) =>
    pages.open(`#/title/${id}${query}`, answers(told), view);
  const badges = (page: Page) => page.locator(".page-heading .badge").allInnerTexts();
  const holders = ["Harbour Data 70% 70% 70%", "River Data 30% 30% 30%"];

  test.each([
    ["en", "B. Holders", "Other current titles to the same data"],
    ["zh", "二、权利人", "相同数据的其他现行登记"],
  ] as const)("lists its holders and other titles to the same data: %s", async (language, own, others) => {
    const page = await open({ others: [twin, source] }, "", { language });
    await expectRows(page, own, holders);
    await expectRows(page, others, [/^as-1.* River Data/, /^as-2.* River Data/]);
  });

  test("works under rules 1", async () => {
    const older = Object.fromEntries(
      Object.entries(answers()).filter(([path]) => !/history\/(title|data)/.test(path)),
    );
    const page = await pages.open(`#/title/${id}`, older);
    await expectRows(page, "B. Holders", holders);
    await page.getByText("No charges or restrictions").waitFor();
  });

  test("shows the holders on a chosen date, and refuses an extract for a future one", async () => {
    const page = await open({}, "?at=2026-04-30");
    await expectRows(page, "B. Holders", ["Harbour Data 100% 100% 100%"]);
    await page.getByText("proves the holders, charges and history").waitFor();
    await page.getByLabel("As of date").fill("2026-05-01");
    await expectRows(page, "B. Holders", holders);
    await page.getByLabel("As of date").fill("2027-01-01");
    await page.getByText("no later than 22 December 2026").waitFor();
    expect(await page.getByRole("button", { name: "Download extract" }).isDisabled()).toBe(true);
  });

  test("has its history and lineage in tabs, which keep the date", async () => {
    const page = await open({}, "?at=2026-04-30");
    await page.getByRole("link", { name: "History" }).click();
    await expectRows(page, "Chain of title", [
      /Application filed/,
      /Public notice opened/,
      /Certificate issued/,
      /Holders registered.*Harbour Data 100%/,
    ]);
    expect(await barriers(page)).toEqual([]);
    await page.getByRole("link", { name: "Lineage" }).click();
    await page.getByText("No sources were declared").waitFor();
    expect(await page.getByLabel("As of date").inputValue()).toBe("2026-04-30");
  });

  const revoked: Event = ["2026-06-01", 807, { reason: "ruling" }];
  test.each<[string, Event[], string, RegExp]>([
    ["a revocation", [issued, revoked], "Revoked", /Revoked on\s1\sJune\s2026/],
    [
      "a revocation after a deregistration",
      [issued, ["2026-05-20", 807, {}], revoked],
      "Revoked",
      /Revoked on\s1\sJune\s2026/,
    ],
    [
      "the last valid day",
      [["2026-01-05", 806, { valid_to_s: String(startOf("2026-07-02") / 1000) }]],
      "Lapsed",
      /Valid until\s1\sJuly\s2026/,
    ],
  ])("shows %s", async (_, events, badge, date) => {
    const page = await open({ certificate: events });
    await expectRows(page, "B. Last holders", holders);
    expect(await badges(page)).toEqual([badge]);
    expect(await page.locator(".side").innerText()).toMatch(date);
  });

  const order = (name: string, with_products: boolean) =>
    history(`reg_order/${name}`, [
      ["2026-06-01", 3301, { regulator: river, freeze: { with_products, reason: name } }],
    ]);

  test("shows a pending objection beside its name, and a decided one with its decider and reason", async () => {
    const filed: Event = ["2026-06-01", 901, { status: "open", objector: river, ground: "ownership" }];
    const given = (...events: Event[]) => ({
      ...answers({ title: { objections: ["ob-1"] } }),
      ...history("objection/ob-1", events),
    });
    const pending = await pages.open(`#/title/${id}`, given(filed));
    await expectRows(pending, "C. Charges", [/^Objection Filed by River Data/]);
    expect(await badges(pending)).toEqual(["Certified", "Objection pending"]);
    const rejected: Event = [
      "2026-06-02",
      901,
      { status: "rejected", decided_by: harbour, reason: "No evidence" },
    ];
    const decided = await pages.open(`#/title/${id}?tab=history`, given(filed, rejected));
    await decided
      .getByRole("row", { name: /2 Jun 2026 Objection rejected.*Harbour Data.*No evidence/ })
      .waitFor();
  });

  test("shows its own freeze and an inherited one, and that lifting one leaves the other", async () => {
    const page = await pages.open(`#/title/${id}`, {
      ...answers({ title: { reg_orders: ["ro-1"] }, sources: [{ how: "derived", asset: source }] }),
      "/v1/status": { ...status, rules: { in_force: 5 } },
      "/v1/restrictions": { restrictions: [] },
      ...history(`asset/${source}`, [["2026-01-01", 601, { description: { title: "Soundings" } }]]),
      ...history(`title/${source}`, [["2026-06-01", 3303, { reg_orders: ["ro-2", "ro-3"] }]]),
      ...order("ro-1", false),
      ...order("ro-2", true),
      ...order("ro-3", false),
    });
    await expectRows(page, "C. Charges", [
      /^Freeze Frozen by River Data .* ro-1 If this order is lifted/,
      /^Freeze .* Inherited from Soundings.* ro-2 If this order is lifted/,
    ]);
    expect(await badges(page)).toEqual(["Frozen"]);
  });

  test("refuses a valid proof of another subject", async () => {
    const page = await pages.open(`#/title/${id}`, {
      ...answers(),
      [`/v1/proofs/asset/${toHex(parseObjectId(id).id)}`]: recorded("right.bundle.json"),
      "/v1/policy": recorded("right.policy.txt"),
    });
    await page.getByRole("alert").waitFor();
    expect(await page.getByText("Harbour Data").count()).toBe(0);
  });

  test("has no barriers, and fits a phone", async () => {
    const page = await pages.open(`#/title/${id}`, answers({ others: [twin] }), { width: 390 });
    await page.getByText("River Data").first().waitFor();
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    // The QR code's first dark module follows a quiet zone of 4.
    expect(await page.locator("a[href^='#/certificate/'] path").getAttribute("d")).toMatch(/^M4 4h/);
  });

  test("an id that the ledger does not know is reported", async () => {
    const page = await pages.open("#/title/as-1", answers());
    await page.getByRole("heading", { name: "Title not found" }).waitFor();
  });
});
