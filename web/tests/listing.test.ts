import { ledgerTerms } from "circula";
import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";

const listing = "ls-b9d5mpjtb9d5mpjtb9d5mpjtb8";
const product = "pd-b9d5mpjtb9d5mpjtb9d5mpjtb8";
const sample = `https://example.com/${"a".repeat(480)}`;
const offer = {
  product,
  product_version: 1,
  exchange: "east",
  price_minor: "5000",
  currency: "CNY",
  purposes: ["constructor", "research"],
  from_s: "1700000000",
  to_s: "0",
  status: "listed",
};
const served = (key: string, fields: object) => ({ [`/v1/subjects/${key}`]: subject(key, fields) });
const answers = {
  "/v1/status": status,
  "/v1/nodes": nodes,
  "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
  "/v1/related": { subjects: [] },
  ...served(`product/${product}`, { title: "Roads", maker: "seller" }),
  ...served(`product/${product}/1`, { description: { title: "Roads" } }),
  ...served(`right/${product}/O`, { holders: [{ oid: "seller", ppm: 1_000_000 }] }),
  ...served(`listing/${listing}`, { ...offer, model: "free", price_minor: "0", status: "suspended" }),
  [`/v1/subjects/listing_details/${listing}`]: subject(`listing_details/${listing}`, {
    description: "<b>Speed</b> by road",
    category: "transport",
    data_items: ["segment"],
    coverage: "Fuzhou",
    update_frequency: "hourly",
    modes: ["file"],
    sample_url: sample,
    terms_url: "javascript:void(0)",
    contact_url: "https://example.com@example.org/",
  }),
};

test.each(["purposes", "categories"] as const)("both languages label the same %s", (list) => {
  expect(Object.keys(ledgerTerms.zh[list])).toEqual(Object.keys(ledgerTerms.en[list]));
});

describePages("a listing", (pages) => {
  test("still opens if the node cannot list its assessments", async () => {
    const page = await pages.open(`#/listing/${listing}`, {
      ...answers,
      "/v1/related": problem(503, "E_UNAVAILABLE"),
    });
    await page.getByText("could not list the assessments").waitFor();
    await page.getByRole("heading", { name: "Roads" }).waitFor();
  });

  test("marks the attestations whose proofs it does not check", async () => {
    const subjects = [...Array(30).fill("quality"), "compliance"].map((kind, index) => ({
      subject: `attestation/${product}/${kind}/${31 - index}`,
      version: "1",
      fields: { kind, scope: { subject: product, version: 31 - index }, from_s: "1", to_s: "4000000000" },
    }));
    const related = (query: URLSearchParams) => ({
      subjects: query.get("kind")?.includes("attestation") ? subjects : [],
    });
    const page = await pages.open(`#/listing/${listing}`, { ...answers, "/v1/related": related });
    await page.getByText("Assessment reports").first().click();
    await page.locator("tr", { hasText: /Compliance.*In force.*Unverified/ }).waitFor();
    expect(await page.getByText("Compliance passed").count()).toBe(0);
  });

  test.each([
    ["en", ["Scientific research", "Transport", "Hourly"]],
    ["zh", ["科学研究", "交通运输", "每小时"]],
  ] as const)("shows its details as text, and only safe links (%s)", async (language, labels) => {
    const page = await pages.open(`#/listing/${listing}`, answers, { language, width: 390 });
    for (const text of [
      ...labels,
      "<b>Speed</b> by road",
      "constructor",
      "segment",
      "Fuzhou",
      "javascript:void(0)",
    ])
      await page.getByText(text, { exact: true }).waitFor();
    const links = page.locator("main a[target]");
    expect(await links.allTextContents()).toEqual([sample]);
    expect(await links.getAttribute("rel")).toContain("noreferrer");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    expect(await barriers(page)).toEqual([]);
  });

  const openOrderForm = (oid: string, more: object = {}) =>
    pages.open(`#/sign-in/abc?next=%23/listing/${listing}/order`, {
      ...answers,
      "/v1/whoami": { oid, name: oid, kinds: ["buyer"] },
      ...served(`org/${oid}`, { admitted_by: "west" }),
      ...served(`listing/${listing}`, offer),
      ...more,
    });

  test.each([
    ["seller", {}, "You sell this product"],
    ["east", {}, "An exchange cannot buy"],
    ["buyer", {}, "Ordering requires an account at east. Yours is at west."],
    ["buyer", { standing: "expired" }, "is not accepting orders"],
    ["buyer", { standing: "upcoming" }, "is not open for orders yet"],
  ])("explains why %s cannot order %o", async (oid, change, reason) => {
    const key = `listing/${listing}`;
    const page = await openOrderForm(oid, { [`/v1/subjects/${key}`]: { ...subject(key, offer), ...change } });
    await page.getByText(reason).waitFor();
    expect(await page.locator("main .primary").count()).toBe(0);
  });

  test.each([
    ["the listing is free", served(`listing/${listing}`, { ...offer, model: "free", price_minor: "0" })],
    [
      "that exchange has a successor",
      served("config/successors", { successors: [{ oid: "west", duty: "exchange", successor: "east" }] }),
    ],
  ])("opens the form for another exchange's member if %s", async (_, more) => {
    const page = await openOrderForm("buyer", more);
    await page.getByRole("button", { name: "Review order" }).waitFor();
  });

  test("calculates a total, and passes the quantity to the order form", async () => {
    const page = await pages.open(`#/listing/${listing}`, {
      ...answers,
      ...served(`listing/${listing}`, offer),
    });
    await page.getByLabel("Quantity").fill("1.5");
    await page.getByText("Enter a whole number from 1 to 1,000,000.").waitFor();
    await page.getByLabel("Quantity").fill("１,２００");
    await page.locator("output", { hasText: "60,000.00 CNY" }).waitFor();
    expect(await page.locator("main .primary").getAttribute("href")).toContain(
      encodeURIComponent("order?quantity=1200"),
    );
  });

  test("calculates a month's cost by tiers, rounded half up", async () => {
    const tiers = [
      { up_to_units: "100", price_micros: "2000000" },
      { up_to_units: "1000", price_micros: "500000" },
    ];
    const metered = {
      ...served(`listing/${listing}`, { ...offer, model: "tiered", price_minor: "0", price_version: 1 }),
      ...served(`tariff/${listing}/1`, { tariff: { tiers } }),
    };
    const page = await pages.open(
      `#/listing/${listing}`,
      { ...answers, ...metered },
      { language: "zh", width: 390 },
    );
    await page.getByLabel("每月调用量").fill("103");
    await page.locator("output", { hasText: "2.02元" }).waitFor();
    await page.getByLabel("每月调用量").fill("1001");
    await page.getByText("请输入 1 至 1,000 的整数。").waitFor();
  });

  test("links to the product's other listings", async () => {
    const subjects = [
      subject(`listing/${listing}`, offer),
      subject("listing/ls-other", { ...offer, exchange: "west" }),
    ];
    const page = await pages.open(`#/listing/${listing}`, { ...answers, "/v1/related": { subjects } });
    expect(await page.getByRole("link", { name: "50.00" }).getAttribute("href")).toBe("#/listing/ls-other");
  });
});
