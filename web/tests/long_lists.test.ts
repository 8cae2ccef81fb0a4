import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { words } from "../src/components/words.ts";
import { nodes, status, subject } from "./answers.ts";
import { describePages } from "./browser.ts";

const recorded = JSON.parse(readFileSync(new URL("recorded/organisation.json", import.meta.url), "utf8"));
const us = "91990000000001002J";
const other = "91990000000000006P";
const rowCount = 15_000;
/** The menu's count of tasks reads these on every page. */
const promptedTitles = 50;
const numbered = (prefix: string, number: number) => `${prefix}-${String(number).padStart(26, "0")}`;
const product = (id: string) =>
  subject(`product/${id}`, { title: `Index ${Number(id.slice(3))}`, maker: us, live_listings: 1 });
const price = { model: "one_off", price_minor: "100", currency: "CNY" };
const listing = (id: string, exchange: string) =>
  subject(`listing/ls-${id.slice(3)}`, { product: id, exchange, status: "listed", ...price });
const contract = (id: string) =>
  subject(`contract/ct-${id.slice(3)}`, {
    ...{ product: id, buyer: us, seller: other, currency: "CNY", total_minor: "100" },
    ...{ status: "closed", signed_at_s: "1700000000", milestones: [] },
  });

/** By the first kind of a list: its row for a product. */
const rowOf: Record<string, (id: string) => object> = {
  product: (id) => ({ ...product(id), rights: [{ id: `${id}/O` }] }),
  asset: product,
  listing: (id) => listing(id, us),
  licence: (id) => ({
    standing: "active",
    ...subject(`licence/lc-${id.slice(3)}`, {
      product: id,
      contract: `ct-${id.slice(3)}`,
      licensee: us,
      licensor: other,
    }),
  }),
  payout: (id) =>
    subject(`payout/po-${id.slice(3)}`, {
      ...{ payee: us, exchange: other, currency: "CNY", amount_minor: `${Number(id.slice(3))}00` },
      ...{ status: "paid", ordered_at_s: "1600000000", ended_at_s: "1600000000" },
    }),
  contract,
};

/** A node on which one list has 15,000 rows. `pageSizes` has an item for each request of that list. */
function market(kind: string, role: string, holds: object[] = []) {
  const pageSizes: number[] = [];
  const lookups: string[] = [];
  const list = (route: string) => (query: URLSearchParams) => {
    const [named, ids = ""] = (query.get("to") ?? "").split("/");
    if (named === "product") {
      lookups.push(ids);
      return { subjects: ids.split(",").map((id) => listing(id, other)) };
    }
    if (query.get("kind") === "hold") return { subjects: holds };
    if (!query.get("kind")?.split(",").includes(kind) || query.has("open")) return { subjects: [] };
    const [first, limit] = [Number(query.get("cursor")), Number(query.get("limit"))];
    if (limit !== promptedTitles) pageSizes.push(limit);
    query.set("cursor", String(first + limit));
    return {
      subjects: Array.from({ length: limit }, (_, at) => ({
        ...rowOf[kind]?.(numbered("pd", first + at + 1)),
        last: { time_ms: "1600000000000" },
      })),
      next: first + limit < rowCount ? `${route}?${query}` : undefined,
    };
  };
  const answers = {
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/whoami": { oid: us, name: "Harbour Data", kinds: [role], reads: "own" },
    "/v1/related": list("/v1/related"),
    "/v1/titles": list("/v1/titles"),
    "/v1/reports/licences": { active: kind === "licence" ? rowCount : 0, titles: [] },
    [`/v1/subjects/org/${other}`]: subject(`org/${other}`, { name: "Exchange", kinds: ["exchange"] }),
    [`/v1/subjects/org/${us}`]: recorded[`/v1/subjects/org/${us}`],
    [`/v1/history/org/${us}`]: recorded[`/v1/history/org/${us}?limit=1000`],
    ...Object.fromEntries(
      Array.from({ length: 700 }, (_, at) => product(numbered("pd", at + 1))).map((one) => [
        `/v1/subjects/product/${one.id}`,
        one,
      ]),
    ),
  };
  return { pageSizes, lookups, answers };
}

const signedIn = (address: string) => `#/sign-in/abc?next=${encodeURIComponent(`#/${address}`)}`;

describePages("a list of 15,000 rows", (pages) => {
  test.each([
    ["listings", "provider", "product", 41],
    ["listings", "exchange", "listing", 100],
    ["orders", "buyer", "contract", 100],
    ["licences", "buyer", "licence", 100],
    ["records", "registrar", "asset", 100],
    [`organisation/${us}`, "provider", "product", 100],
    [`organisation/${us}?tab=contracts`, "provider", "contract", 100],
  ])("loads one page at first, and more on demand: %s of a %s", async (address, role, kind, rows) => {
    const { pageSizes, lookups, answers } = market(kind, role);
    const page = await pages.open(signedIn(address), answers);
    await page.getByText("1–20", { exact: true }).waitFor();
    expect(pageSizes).toEqual([rows]);
    expect(lookups.length).toBeLessThanOrEqual(1);
    for (let first = 21; first <= 101; first += 20) {
      await page.getByRole("button", { name: "Next" }).click();
      await page.getByText(`${first}–${first + 19}`, { exact: true }).waitFor();
    }
    await page.getByText("Index 120", { exact: true }).waitFor();
    expect(pageSizes).toHaveLength(2);
  });

  test("gives a buyer's home page its newest orders from one short page", async () => {
    const { pageSizes, answers } = market("contract", "buyer");
    const page = await pages.open("#/sign-in/abc", answers);
    await page.getByText("Index 3", { exact: true }).waitFor();
    expect(pageSizes).toEqual([20]);
  });

  test("takes the number of a buyer's licences from the node", async () => {
    const { pageSizes, answers } = market("licence", "buyer");
    const page = await pages.open("#/sign-in/abc", answers);
    await page.getByText("15,000", { exact: true }).waitFor();
    expect(pageSizes.filter((size) => size >= 100)).toEqual([]);
  });

  test("loads purchases a page at a time, with one request for their contracts", async () => {
    const { pageSizes, answers } = market("licence", "buyer");
    const subjects = Array.from({ length: 100 }, (_, at) => contract(numbered("pd", at + 1)));
    const batch = `/v1/subjects?prefix=contract/&view=1&ids=${subjects.map(({ id }) => id)}`;
    const page = await pages.open(signedIn("purchases"), { ...answers, [batch]: { subjects } });
    await page.getByText("1–10", { exact: true }).waitFor();
    await page.getByText("Bought on").first().waitFor();
    expect(pageSizes).toEqual([100]);
    for (let first = 11; first <= 101; first += 10) {
      await page.getByRole("button", { name: "Next" }).click();
      await page.getByText(`${first}–${first + 9}`, { exact: true }).waitFor();
    }
    await page.getByText("Index 110", { exact: true }).waitFor();
    expect(pageSizes).toEqual([100, 100]);
  });

  test("loads payouts a page at a time, and their totals on demand", async () => {
    const { pageSizes, answers } = market("payout", "provider");
    const page = await pages.open(signedIn("payouts"), answers);
    await page.getByText("1–20", { exact: true }).waitFor();
    expect(pageSizes).toEqual([100]);
    for (let first = 21; first <= 101; first += 20) {
      await page.getByRole("button", { name: "Next" }).click();
      await page.getByText(`${first}–${first + 19}`, { exact: true }).waitFor();
    }
    expect(pageSizes).toEqual([100, 100]);
    await page.getByRole("button", { name: "Show totals" }).click();
    await page.getByText("50,005,000.00").waitFor();
    await page.getByText(words.en.cutShort).waitFor();
    expect(pageSizes).toHaveLength(12);
  });

  test("looks for a duplicate payout only among those of the last day", async () => {
    const { pageSizes, answers } = market("payout", "provider");
    const page = await pages.open(signedIn(`payout/${other}/CNY`), answers);
    await page.getByText("No funds available for payout").waitFor();
    expect(pageSizes).toEqual([100]);
  });

  test("reads contracts only up to the last one with money on hold", async () => {
    const hold = subject(`hold/${numbered("ct", 600)}/1`, {
      exchange: other,
      currency: "CNY",
      amount_minor: "100",
    });
    const { pageSizes, answers } = market("contract", "buyer", [hold]);
    const page = await pages.open(signedIn(`orders?held=${other}&currency=CNY`), answers);
    await page.getByText("Index 600", { exact: true }).waitFor();
    expect(pageSizes).toEqual([500, 500]);
  });
});
