import type { Answer } from "circula";
import { expect, test } from "vitest";
import { joined } from "../src/market/figures.ts";
import { status, subject } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";
import { openEachPart } from "./opened_figures.ts";

type Market = Answer<"getMarket">;

const month = (to: string, sales: number, value_minor: string, from = to) => ({
  from,
  to,
  sales,
  reported: 1,
  value_minor,
});

const counts = (month: string, dormant: number) => ({
  month,
  institutions: [{ kind: "exchange", count: 2 }],
  products: 30,
  listed: [{ exchange: "A", products: 26 }],
  provinces: [{ province: "35", certified: 20, dormant }],
});

const market: Market = {
  ledger_time_ms: status.ledger_time_ms,
  ledger_time: "2026-12-22T21:40:00+08:00",
  from: "2025-01",
  to: "2026-12",
  months: [counts("2025-01", 3), counts("2025-12", 10), counts("2026-12", 15)],
  sales: [
    {
      currency: "CNY",
      waiting: 3,
      periods: [
        month("2025-02", 6, "5000000000"),
        month("2025-11", 9, "9900000000"),
        month("2026-01", 7, "1600000000"),
        month("2026-03", 12, "4000000000", "2026-02"),
      ],
      quarters: [
        {
          from: "2026-01",
          to: "2026-03",
          exchanges: [
            { exchanges: ["A", "B"], reported: false, sales: 17, value_minor: "5000000000" },
            { exchanges: [], reported: true, sales: 2, value_minor: "600000000" },
          ],
          roles: [
            { roles: ["provider"], value_minor: "4200000000" },
            { roles: ["bank", "merchant"], value_minor: "1400000000" },
          ],
        },
      ],
    },
  ],
};

test("what one quarter tells together stays together in the year", () => {
  const parts = joined([
    { names: ["bank"], valueMinor: 1n },
    { names: ["provider"], valueMinor: 50n },
    { names: ["merchant"], valueMinor: 20n },
    { names: ["bank", "merchant"], valueMinor: 3n },
  ]);
  expect(parts).toEqual([
    { names: ["provider"], valueMinor: 50n },
    { names: ["bank", "merchant"], valueMinor: 24n },
  ]);
});

describePages("the market", (pages) => {
  const answers = {
    "/v1/status": status,
    "/v1/market": market,
    "/v1/subjects/org/A": subject("org/A", { profile: { name: "Harbour Exchange" } }),
  };

  test.each([
    ["en", /56m CNY January to March 2026 \+12% year on year Sales 19 17 at an exchange, 2 reported/i],
    ["zh", /5600万元 2026年1至3月 同比 \+12/],
  ] as const)("summarises the year in key figures: %s", async (language, expected) => {
    const page = await pages.open("#/market", answers, { language });
    expect((await page.locator(".key-figures").innerText()).replace(/\s+/g, " ")).toMatch(expected);
  });

  test.each([
    ["en", /Paid deals in 12 months, at least 17 Paid sales in 12 months, at least 50m CNY/i],
    ["zh", /场内笔数（至少） 17 .*场内金额（至少） 5000万元/],
  ] as const)("the front page counts only sales that were certainly paid: %s", async (language, expected) => {
    const shop = { ...answers, "/v1/browse": { total: 0, listings: [], facets: [] } };
    const page = await pages.open("#/", shop, { language, width: 390 });
    await page.getByText("17", { exact: true }).waitFor();
    expect((await page.locator(".plain-figures").innerText()).replace(/\s+/g, " ")).toMatch(expected);
  });

  test("compares the same months of the year before", async () => {
    const page = await pages.open("#/market?tab=comparison", answers);
    const value = page.getByRole("row", { name: "Sales value" });
    expect(await value.getByRole("cell").allInnerTexts()).toEqual([
      "Sales value (CNY)",
      "50,000,000.00",
      "56,000,000.00",
      "+12%",
    ]);
    expect(await barriers(page)).toEqual([]);
  });

  test.each(["unused", "standards", "cdo"])("shows no current figures under a past year: %s", async (tab) => {
    const page = await pages.open(`#/market/2025?tab=${tab}`, answers);
    await page.getByText("available only as of today, not for 2025").waitFor();
    const today = page.getByRole("link", { name: "View today's figures" });
    expect(await today.getAttribute("href")).toBe(`#/market/2026?currency=CNY&tab=${tab}`);
  });

  test("says why some figures stand together, in both languages", async () => {
    const page = await pages.open("#/market/2026", answers);
    await page.getByRole("row", { name: "February to March 2026" }).waitFor();
    await page.getByText("fewer than five trading pairs").waitFor();
    await page.getByRole("link", { name: "Distribution" }).click();
    await page.getByRole("row", { name: /Bank and data merchant/ }).waitFor();
    const chinese = await pages.open("#/market/2026", answers, { language: "zh", width: 390, dark: true });
    await chinese.getByText("交易双方不足五对").waitFor();
    expect(await barriers(chinese)).toEqual([]);
  });

  const line = (id: string, of: string, fields: object) => ({
    ...subject(`org/${id}`, fields),
    of,
    since: "2025-07",
  });
  const lines = "/v1/market/lines?";

  test("opens a count at the institutions that it counts, at the end of any year", async () => {
    const bank = line("B", "bank", { profile: { name: "River Bank" }, status: "active" });
    const page = await pages.open("#/market/2026?tab=supply", {
      ...answers,
      "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
      [`${lines}figure=institutions&of=exchange&from=2025-12&to=2025-12&limit=1000`]: { subjects: [bank] },
    });
    const counts = page.getByRole("row", { name: /^Data exchange/ });
    await counts.getByRole("link", { name: "2" }).first().click();
    await page.getByRole("heading", { level: 1, name: "Organisations" }).waitFor();
    await page.getByText("As of 31 December 2025, 23:59").waitFor();
    await page.getByRole("row", { name: /River Bank.*July 2025/ }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("opens a month's sum at the sales that one may read, and says that others do not", async () => {
    const sale = { ...line("E", "CNY", { product: "as-1", contract: "ct-2" }), value_minor: "120050" };
    const page = await pages.open("#/market", {
      ...answers,
      "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
      "/v1/whoami": { oid: "A", name: "Harbour Exchange", kinds: ["exchange"] },
      [`${lines}figure=sales&of=CNY&from=2026-02&to=2026-03&limit=1000`]: { subjects: [sale, sale] },
    });
    await page.getByRole("row", { name: /^January 2026/ }).waitFor();
    expect(
      await page
        .getByRole("row", { name: /^January 2026/ })
        .getByRole("link")
        .count(),
    ).toBe(0);
    await page.evaluate(() => localStorage.setItem("circula-session", "token"));
    await page.reload();
    await page
      .getByRole("row", { name: /^February to March 2026/ })
      .getByRole("link")
      .first()
      .click();
    await page.getByText("Only sales that you are authorised").waitFor();
    expect(await page.locator(".facts").innerText()).toMatch(/Count\s2\sValue\s2,401.00\sCNY/);
  });

  test("opens each part of a sum at the sales that it adds up", async () => {
    const sold = [
      { exchange: "A", gave: { provider: 2_500_000_000, merchant: 500_000_000 } },
      { exchange: "B", gave: { provider: 1_200_000_000, bank: 800_000_000 } },
      { exchange: "", gave: { provider: 500_000_000, merchant: 100_000_000 } },
    ];
    const linesOf = (query: URLSearchParams) => {
      expect([query.get("from"), query.get("to"), query.get("of")]).toEqual(["2026-01", "2026-03", "CNY"]);
      const [places, roles] = ["exchange", "role"].map((name) => query.get(name)?.split(","));
      const subjects = sold
        .filter(({ exchange }) => places?.includes(exchange || "reported") ?? true)
        .map(({ exchange, gave }) => {
          const parts = Object.entries(gave).filter(([role]) => roles?.includes(role) ?? true);
          const value = parts.reduce((sum, [, amount]) => sum + amount, 0);
          return { ...line("E", "CNY", { product: "as-1", exchange }), value_minor: String(value) };
        });
      return { subjects };
    };
    const page = await pages.open("#/market", {
      ...answers,
      "/v1/clock": { ledger_time_ms: status.ledger_time_ms },
      "/v1/whoami": { oid: "A", name: "Harbour Exchange", kinds: ["exchange"] },
      "/v1/market/lines": linesOf,
    });
    await page.evaluate(() => localStorage.setItem("circula-session", "token"));
    await page.reload();
    expect(await openEachPart(page)).toEqual([
      "50,000,000.00",
      "6,000,000.00",
      "56,000,000.00",
      "42,000,000.00",
      "14,000,000.00",
      "56,000,000.00",
    ]);
  });

  test("begins with what there is, before anything is sold", async () => {
    const empty = { ...answers, "/v1/market": { ...market, months: [counts("2026-12", 15)], sales: [] } };
    const page = await pages.open("#/market", empty);
    await page.getByText("No sales published yet").waitFor();
    await page.getByText("15 dormant (75").waitFor();
    await page.getByRole("link", { name: "Year on year" }).click();
    const figures = page.getByRole("table", { name: "Key indicators" });
    await figures.waitFor();
    expect(await figures.getByRole("columnheader").allInnerTexts()).toEqual(["Indicator", "2026"]);
  });
});
