import { ledgerTerms } from "circula";
import { expect, test } from "vitest";
import { nodes, status, subject } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";

const listing = "ls-b9d5mpjtb9d5mpjtb9d5mpjtb8";
const product = "pd-b9d5mpjtb9d5mpjtb9d5mpjtb8";
const sample = `https://example.com/${"a".repeat(480)}`;
const answers = {
  "/v1/status": status,
  "/v1/nodes": nodes,
  "/v1/clock": { ledger_time_ms: status.ledger_time_ms, clock: "wall" },
  [`/v1/subjects/product/${product}`]: subject(`product/${product}`, { title: "Roads" }),
  [`/v1/subjects/listing/${listing}`]: subject(`listing/${listing}`, {
    product,
    price_minor: "0",
    purposes: ["constructor", "research"],
    from_s: "1700000000",
    to_s: "0",
    status: "suspended",
  }),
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
  test.each([
    ["en", ["Scientific research", "Transport", "hourly"]],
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
    const links = page.locator("article a[target]");
    expect(await links.allTextContents()).toEqual([sample]);
    expect(await links.getAttribute("rel")).toContain("noreferrer");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
    expect(await barriers(page)).toEqual([]);
  });
});
