import { readFileSync } from "node:fs";
import { verify } from "circula";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { boundsOf, isPeriod, monthAfter, monthOf, periodAfter } from "../src/statements/periods.ts";
import { status, subject } from "./answers.ts";
import { type Answers, barriers, describePages } from "./browser.ts";
import { chartTotal, downloaded, keyFigure } from "./figures.ts";

const recorded = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/${name}`, import.meta.url), "utf8");
const vector = (name: string) => recorded(`proofs/${name}`);

const oid = "919900000000000018";
const buyer = "91990000000000008X";
const proofPath = `/v1/proofs/income/${oid}/CNY`;
const who = { key: "", usage: "audit", oid, name: "exchange", kinds: [], reads: "own", runs_node: false };
const answers = {
  "/v1/status": status,
  "/v1/whoami": who,
  "/v1/clock": { ledger_time_ms: String(Date.parse("2023-06-02T18:40:00+08:00")) },
  "/v1/policy": vector("policy.txt"),
  "/v1/reports/unsettled": { agreements: [] },
  [`/v1/subjects/org/${buyer}`]: subject(`org/${buyer}`, { profile: { name: "Tide Analytics" } }),
};

// What a node of the demo has proven: a quarter of a provider, and a department that never earned anything.
const demo = (name: string) => readFileSync(new URL(`recorded/income/${name}`, import.meta.url), "utf8");
const provider = "919900000000000091";
const department = "91990000000000016Q";
const quarterTimes = {
  rows: (JSON.parse(demo("quarter.bundle.json")).history.leaves as { entry: string }[]).map(({ entry }) => {
    const month = Number(entry) < 703 ? 10 : Number(entry) < 818 ? 11 : 12;
    return { index: entry, time_ms: String(Date.parse(`2022-${month}-01T00:00:00+08:00`)) };
  }),
};

test("years and quarters are periods too, with the first day and the first one after", () => {
  expect(boundsOf("2026-Q4")).toEqual({ from: "2026-10-01", to: "2027-01-01" });
  expect(boundsOf("2026")).toEqual({ from: "2026-01-01", to: "2027-01-01" });
  expect(boundsOf("2026-02")).toEqual({ from: "2026-02-01", to: "2026-03-01" });
  expect([periodAfter("2026-Q4"), periodAfter("2026", -1), periodAfter("2026-12")]).toEqual([
    "2027-Q1",
    "2025",
    "2027-01",
  ]);
  expect(["2026-13", "2026-Q5", "2026-1", "all"].filter(isPeriod)).toEqual([]);
});

// A sale with a royalty, of which this vendor gets a share, an advance that is repaid, and a share of the royalty.
const vendor = "919900000000000106";
const sale = "ev-xvt3f8541yh4v5x8aa3arqtkfc";
const saleAnswers: Answers = { ...answers, ...(JSON.parse(demo("sale.json")) as Answers) };

test("months follow one another over the end of a year, and begin at UTC+8", () => {
  expect(monthAfter("2026-12")).toBe("2027-01");
  expect(monthAfter("2026-01", -1)).toBe("2025-12");
  expect(monthOf(Date.parse("2026-10-31T16:00:00Z"))).toBe("2026-11");
});

const signedIn = (address: string) => `#/sign-in/abc?next=${encodeURIComponent(address)}`;

describePages("income", (pages) => {
  test("shows a month out of its proof, with the name of the buyer and the sum of the lines", async () => {
    const page = await pages.open(signedIn("#/income/2023-05"), {
      ...answers,
      [proofPath]: vector("period.bundle.json"),
    });
    await keyFigure(page, "Total income", "809.99");
    await page.getByText("Ledger data matches its proof").waitFor();
    expect(await page.getByText("Tide Analytics").count()).toBeGreaterThan(0);
    const saved = await downloaded(page.getByRole("button", { name: "Download statement" }));
    expect(saved).toContain("809.99");
    expect(verify(saved, vector("policy.txt"))).toMatchObject({ kind: "document", verified: true });
    expect(await barriers(page)).toEqual([]);
  });

  test("shows no figure of a proof that was altered", async () => {
    const text = vector("period.bundle.json");
    const [, value = ""] = /"value": "([^"]+)"/.exec(text) ?? [];
    const altered = `${value.slice(0, 40)}${value[40] === "A" ? "B" : "A"}${value.slice(41)}`;
    const answered = { ...answers, [proofPath]: text.replace(value, altered) };
    const page = await pages.open(signedIn("#/income/2023-05"), answered);
    await page.getByText("Amounts are hidden").waitFor();
    await page.getByText("Does not match its proof").waitFor();
    expect(await page.locator("table, .key-figures").count()).toBe(0);
  });

  test("takes no good proof of another month", async () => {
    const page = await pages.open(signedIn("#/income/2023-04"), {
      ...answers,
      [proofPath]: vector("period.bundle.json"),
    });
    await page.getByText("Does not match its proof").waitFor();
    expect(await page.locator("table, .key-figures").count()).toBe(0);
  });

  const openAs = (oid: string, at: string, given: Answers) =>
    pages.open(signedIn(at), { ...given, "/v1/whoami": { ...who, oid } });

  test("shows a quarter by month, with refunds and guarantees apart", async () => {
    const page = await openAs(provider, "#/income/2022-Q4", {
      ...answers,
      "/v1/policy": demo("policy.txt"),
      [`/v1/proofs/income/${provider}/CNY`]: demo("quarter.bundle.json"),
      [`/v1/lines/income/${provider}/CNY`]: quarterTimes,
    });
    await keyFigure(page, "Total income", "271,918.06");
    await page.getByRole("row", { name: "Guarantees −90,000.00" }).waitFor();
    await page.getByRole("img", { name: /highest bar is November\s2022: 209,113\.31\sCNY/ }).waitFor();
    expect(await chartTotal(page)).toBe(27_191_806n);
    await page.getByRole("heading", { name: /Monthly income.*Posting dates unverified/ }).waitFor();
    await page.getByRole("heading", { name: "By product Names unverified" }).waitFor();
    await page.getByRole("link", { name: "Months" }).click();
    const rows = page.getByRole("table", { name: "By month" }).getByRole("row");
    await rows.first().waitFor();
    expect((await rows.allInnerTexts()).slice(1).map((row) => row.split(/\s+/).at(-1))).toEqual([
      "8,134.05",
      "209,113.31",
      "54,670.70",
      "271,918.06",
    ]);
    expect(await barriers(page)).toEqual([]);

    const total = (amount: string) =>
      page
        .getByRole("table", { name: "Income lines" })
        .getByRole("row", { name: `Total ${amount}` })
        .waitFor();
    for (const name of ["55,819.81", "216,098.25"]) {
      await page.locator(".key-figures").getByRole("link", { name }).click();
      await total(name);
    }
    for (const [tab, name] of [
      ["Buyers", "By buyer"],
      ["Overview", "By product"],
    ] as const) {
      await page.getByRole("link", { name: tab, exact: true }).click();
      const largest = page.getByRole("table", { name }).getByRole("row").nth(1);
      const amount = await largest.getByRole("cell").last().innerText();
      await largest.getByRole("link").click();
      await total(amount);
    }
    await page.getByRole("link", { name: "Clear filters" }).click();
    await total("271,918.06");
    await page.getByLabel("Type").selectOption("Guarantees");
    await total("−90,000.00");
    expect(await barriers(page)).toEqual([]);
  });

  test("lists statements back to the first income, and refuses to download one with a wrong proof", async () => {
    const page = await openAs(oid, "#/statements", {
      ...answers,
      [proofPath]: vector("period.bundle.json"),
      "/v1/subjects?prefix=bank/&limit=1000": { subjects: [{ id: `${oid}/USD` }] },
      [`/v1/history/income/${oid}/CNY`]: (query: URLSearchParams) => {
        const end = query.get("to") ?? "";
        return {
          rows: end < "2022-06" ? [] : [{ fields: { total_minor: end < "2023-06" ? "100" : "81099" } }],
        };
      },
    });
    await page.getByRole("row", { name: "May 2023 809.99" }).waitFor();
    await page.getByRole("button", { name: "CSV, April 2023" }).click();
    await page.getByText("Download failed. The node's proof could not be verified.").waitFor();
    await page.getByRole("link", { name: "Earlier months" }).click();
    await page.getByRole("row", { name: "May 2022 1.00" }).waitFor();
    expect(await page.locator("tbody tr").count()).toBe(2);
    await page.getByLabel("Currency").selectOption("USD");
    await page.getByText("No income in USD yet").waitFor();
  });

  test("the vendor's home page separates paid from reported income", async () => {
    const page = await pages.open("#/sign-in/abc", JSON.parse(demo("home.json")), { width: 390 });
    await keyFigure(page, "Total income", "180,000.00");
    await keyFigure(page, "Reported deals", "180,000.00");
    expect(await page.getByText("Paid at exchanges").count()).toBe(0);
    await page.getByText("July 2023 to date").waitFor();
    await page.getByText("Ledger data matches its proof").waitFor();
    await page.getByRole("heading", { name: "To do" }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("the home page leads a vendor without income to selling", async () => {
    const page = await pages.open("#/sign-in/abc", {
      ...answers,
      "/v1/whoami": { ...who, oid: department, kinds: ["provider"] },
      "/v1/policy": demo("policy.txt"),
      [`/v1/proofs/income/${department}/CNY`]: demo("never.bundle.json"),
      "/v1/related": { subjects: [] },
      "/v1/tasks": { subjects: [] },
    });
    await page.getByText("No income in CNY yet").waitFor();
    expect(await page.getByRole("link", { name: "Register data" }).getAttribute("href")).toBe("#/sell");
  });

  test("says so when an organisation never earned anything", async () => {
    const page = await openAs(department, "#/income", {
      ...answers,
      "/v1/clock": { ledger_time_ms: String(Date.parse("2023-07-31T09:00:00+08:00")) },
      "/v1/policy": demo("policy.txt"),
      [`/v1/proofs/income/${department}/CNY`]: demo("never.bundle.json"),
    });
    await page.getByText("No income in CNY yet").waitFor();
    await page.getByText("Ledger data matches its proof").waitFor();
  });

  test("opens the sale behind a line, from the price to each share, and computes it again", async () => {
    const page = await openAs(vendor, `#/sale/${sale}`, saleAnswers);
    await keyFigure(page, "Your share", "6,485.69");
    await keyFigure(page, "Sale amount", "25,235.59");
    const rows = page.getByRole("table").first().getByRole("row");
    expect(await rows.nth(2).innerText()).toMatch(/Percentage fee.*%.*631\.29\s+24,604\.30/s);
    expect(await rows.last().innerText()).toMatch(/Revenue share.*%.*1,153\.83\s+0\.00/s);
    await page.getByText("all amounts match").waitFor();
    await page.getByText("Ledger data matches its proof").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("says what is left of a share after a refund, and nothing when that is not proven", async () => {
    const given = {
      ...answers,
      "/v1/policy": demo("policy.txt"),
      ...(JSON.parse(demo("refunded_sale.json")) as Answers),
    };
    const at = "#/sale/ev-mse6fgws3v2av8hhv2546c0d1w";
    const page = await openAs(vendor, at, given);
    await keyFigure(page, "Your share", "2,723.54");
    await keyFigure(page, "Sale amount", "13,018.99");
    await page.getByText("Partly refunded").waitFor();
    await page.getByText("4,085.32 less refunds of 1,361.78").waitFor();

    const part = "/v1/proofs/event/a65c67c3991ec4ada231d88a43300d0f/0";
    const [, ofOther] =
      Object.entries(given).find(([path]) => path.startsWith("/v1/proofs/agreement/")) ?? [];
    const second = await openAs(vendor, at, { ...given, [part]: ofOther });
    await second.getByText("Amounts are hidden").waitFor();
  });

  test("does not believe a node that hides a refund", async () => {
    const recorded = JSON.parse(demo("refunded_sale.json")) as Answers;
    const id = "ev-mse6fgws3v2av8hhv2546c0d1w";
    const { rows } = recorded[`/v1/history/event/${id}`] as { rows: readonly object[] };
    const page = await openAs(vendor, `#/sale/${id}`, {
      ...answers,
      "/v1/policy": demo("policy.txt"),
      ...recorded,
      [`/v1/history/event/${id}`]: { rows: rows.slice(0, 1) },
    });
    await page.getByText("Does not match its proof").waitFor();
    expect(await page.locator("table, .key-figures").count()).toBe(0);
  });

  test("says so when the agreements of a sale are not proven, or the receipt is that of another one", async () => {
    const keys = Object.keys(saleAnswers).filter((path) => path.startsWith("/v1/proofs/agreement/"));
    const [first = "", second = ""] = keys;
    const page = await openAs(vendor, `#/sale/${sale}`, { ...saleAnswers, [second]: saleAnswers[first] });
    await page.getByText("could not be recalculated").waitFor();

    const stranger = `ev-${"0".repeat(26)}`;
    const mixed = Object.entries(saleAnswers).map(([path, answer]) => [path.replace(sale, stranger), answer]);
    const other = await openAs(vendor, `#/sale/${stranger}`, Object.fromEntries(mixed) as Answers);
    await other.getByText("Does not match its proof").waitFor();
    expect(await other.locator("table, .key-figures").count()).toBe(0);
  });

  test("says what was paid out, and what is left at the exchange", async () => {
    const page = await openAs(vendor, "#/income/2023-06?tab=accounts", {
      ...answers,
      "/v1/clock": { ledger_time_ms: String(Date.parse("2023-07-31T09:00:00+08:00")) },
      ...(JSON.parse(demo("account.json")) as Answers),
    });
    const account = page.getByRole("table", { name: /^Available funds/ });
    await account.waitFor();
    const amounts = async (table: Locator) =>
      (await table.getByRole("row").allInnerTexts()).slice(1).map((row) => row.split(/\s+/).at(-1));
    expect(await amounts(account)).toEqual(["11,066,840.07", "8,814.09", "−654,378.59", "10,421,275.57"]);
    expect(await amounts(page.getByRole("table", { name: "Payouts" }))).toEqual(["654,378.59"]);
    expect(await barriers(page)).toEqual([]);
  });
});
