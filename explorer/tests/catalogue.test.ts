import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, status } from "./answers.ts";
import { barriers, describePages, waitMs } from "./browser.ts";

/** Product N costs N × 600 CNY. Even numbers are about transport, and product 0 has no details. */
function market(size: number, changes: Record<number, object> = {}, attestations: object[] = []) {
  const numbers = Array.from({ length: size }, (_, number) => number);
  const terms = {
    product_version: 1,
    exchange: "east",
    currency: "CNY",
    purposes: ["research"],
    to_s: "0",
    status: "listed",
  };
  const lists: Record<string, { id: string; fields: object }[]> = {
    "listing/": numbers.map((n) => ({
      id: `ls-${n}`,
      fields: {
        ...terms,
        product: `pd-${n}`,
        price_minor: String(n * 60_000),
        from_s: String(n),
        ...changes[n],
      },
    })),
    "listing_details/": numbers.slice(1).map((n) => ({
      id: `ls-${n}`,
      fields:
        n % 2
          ? { category: "energy", description: "Grid load", modes: ["api"] }
          : { category: "transport", description: "公交轨迹数据" },
    })),
    "product/": numbers.flatMap((n) => [
      { id: `pd-${n}`, fields: { maker: n < 3 ? "river" : "harbour" } },
      { id: `pd-${n}/1`, fields: { description: { title: `Product ${n}`, kind: "dataset" } } },
    ]),
    "attestation/": attestations.map((fields) => ({ id: "", fields })),
    "org/": ["River", "Harbour", "East"].map((name) => ({
      id: name.toLowerCase(),
      fields: { profile: { name: `${name} Ltd` } },
    })),
  };
  return {
    "/v1/status": status,
    "/v1/nodes": nodes,
    "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
    "/v1/restrictions": { restrictions: [{ kind: "listing", id: "ls-1", freeze: {} }] },
    "/v1/subjects": (query: URLSearchParams) => {
      const all = lists[query.get("prefix") ?? ""] ?? [];
      const start = Number(query.get("after"));
      const end = start + Number(query.get("limit"));
      query.set("after", String(end));
      return { subjects: all.slice(start, end), ...(end < all.length && { next: `/v1/subjects?${query}` }) };
    },
  };
}

const expectProducts = (page: Page, ...numbers: number[]) =>
  expect
    .poll(() => page.locator(".tile h2").allInnerTexts(), { timeout: waitMs })
    .toEqual(numbers.map((number) => `Product ${number}`));
const toggle = (page: Page, name: string) => page.getByRole("checkbox", { name }).click();

describePages("the catalogue", (pages) => {
  test("shows only current listings, and marks frozen ones", async () => {
    const page = await pages.open(
      "",
      market(5, { 2: { status: "suspended" }, 3: { to_s: "9" }, 4: { from_s: "4000000000" } }),
    );
    await expectProducts(page, 1, 0);
    await page.locator(".tile", { hasText: /Product 1.*River Ltd.*Grid load.*600\.00.*Frozen/ }).waitFor();
    await page.locator(".tile", { hasText: /Product 0.*Scientific research.*Free/ }).waitFor();
    await page.getByText("Operated by Harbour Exchange").waitFor();
  });

  test("filters by the assessments in force for the listed version", async () => {
    const attested = (n: number, kind: string, change = {}) => ({
      kind,
      scope: { subject: `pd-${n}`, version: 1 },
      to_s: "4000000000",
      ...change,
    });
    const page = await pages.open(
      "",
      market(6, {}, [
        attested(0, "compliance"),
        attested(0, "quality"),
        attested(1, "compliance"),
        attested(2, "compliance", { to_s: "9" }),
        attested(3, "compliance", { revoked_by: "east" }),
        attested(4, "compliance", { scope: { subject: "pd-4", version: 2 } }),
        attested(5, "quality"),
      ]),
    );
    await toggle(page, "Compliance passed 2");
    await expectProducts(page, 1, 0);
    await toggle(page, "Quality assessed 1");
    await expectProducts(page, 0);
  });

  test("combines filters on a phone, and keeps them in the address", async () => {
    const page = await pages.open("", market(6), { width: 390 });
    await page.getByText("Filters", { exact: true }).click();
    await toggle(page, "Energy 3");
    await toggle(page, "Harbour Ltd 2");
    await expectProducts(page, 5, 3);
    await toggle(page, "Transport 1");
    await expectProducts(page, 5, 4, 3);
    await page.getByLabel("Sort by").selectOption("price-asc");
    await expectProducts(page, 3, 4, 5);
    expect(await barriers(page)).toEqual([]);
    await page.reload();
    await page.getByRole("button", { name: "Remove filter: Harbour" }).click();
    await expectProducts(page, 1, 2, 3, 4, 5);
    await page.getByText("Filters", { exact: true }).click();
    await toggle(page, "0–1,000 CNY 1");
    await page.getByRole("button", { name: "Show 1 listing" }).click();
    expect(await page.getByRole("checkbox").count()).toBe(0);
    await expectProducts(page, 1);
  });

  test("searches in both languages, and recovers from an empty result", async () => {
    const page = await pages.open(
      "#/catalogue?category=unknown&sort=constructor",
      market(5, { 3: { purposes: ["logistics"] } }),
    );
    await page.getByRole("link", { name: "Show all products" }).click();
    await page.getByRole("link", { name: "Logistics" }).click();
    await expectProducts(page, 3);
    const search = page.getByRole("main").getByRole("searchbox");
    for (const [text, numbers] of [
      ["ＧＲＩＤ, river", [1]],
      ["公交数据", [4, 2]],
    ] as const) {
      await search.fill(text);
      await search.press("Enter");
      await expectProducts(page, ...numbers);
    }
    await page.goBack();
    await expectProducts(page, 1);
    expect(await search.inputValue()).toBe("ＧＲＩＤ, river");
  });

  test("loads 2,000 listings with 10 list requests", async () => {
    const answers = market(2000);
    let requests = 0;
    const counted = (query: URLSearchParams) => {
      requests += 1;
      return answers["/v1/subjects"](query);
    };
    const page = await pages.open("", { ...answers, "/v1/subjects": counted });
    await page.getByText("1–12 of 2,000").waitFor();
    await toggle(page, "Energy 1,000");
    await page.getByText("1,000 listings").waitFor();
    expect(requests).toBe(10);
  });

  test("warns when the market exceeds its limit", async () => {
    const page = await pages.open("", market(5001));
    await page.getByText("5,000 listings").waitFor();
    await page.getByText("too long to load in full").waitFor();
  });
});
