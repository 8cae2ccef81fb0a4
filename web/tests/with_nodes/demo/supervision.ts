import type { Shape } from "circula";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";
import { expectRows } from "../../rows.ts";
import { demo, open, signIn } from "./fixture.ts";

async function openAs(member: string, address: string): Promise<Page> {
  const page = await open(demo.link(member), "en-GB");
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
  await page.goto(new URL(address, page.url()).href);
  return page;
}

const digits = (texts: readonly string[]) => texts.map((text) => text.replace(/\D/g, ""));

export default function tests(): void {
  test.each(["regulator", "buyer"])(
    "a case shows each right's holders and seizures to a %s",
    async (member) => {
      const page = await openAs(member, "#/case/Forecourt camera logs");
      await expectRows(page, "Titles to this data", [
        /Right to hold (.+) 100% Right to use \1 100% Right to operate (?!\1).+ 100% Rights seized 100% from \1 on /,
      ]);
      expect(await barriers(page)).toEqual([]);
    },
  );

  test("a regulator finds a pledge under Pledges and in the title's case", async () => {
    const page = await signIn("regulator", "en-GB", "pledges");
    const pledge = /^Right to operate · 40% Live traffic API/;
    await expectRows(page, "Active pledges", [pledge]);
    await expectRows(page, "Ended pledges", [/Released|Enforced/, /Released|Enforced/]);
    // The second is a source of the pledged product.
    for (const title of ["Live traffic API", "Bus GPS traces"]) {
      await page.goto(new URL(`#/case/${title}`, page.url()).href);
      await page.getByRole("heading", { level: 1, name: title }).waitFor();
      await expectRows(page, "Active pledges", [pledge]);
      await page.locator(".proof-matches").waitFor();
    }
  });

  test("search finds an application that an objection ended", async () => {
    const page = await openAs("regulator", "#/find/Port road traffic");
    await page.getByRole("row", { name: /Port road traffic.*refused/i }).waitFor();
    await page.goto(new URL("#/case/Port road traffic", page.url()).href);
    await expectRows(page, "Objections", [/Upheld/]);
  });

  test("the market's totals are those of `circula market`", async () => {
    const report: Shape<"MarketReport"> = JSON.parse(demo.run("regulator", "market", "--json"));
    const page = await openAs("regulator", "#/market/2023?tab=totals");
    const income = page.getByRole("table", { name: "Income by role" });
    await income.waitFor();
    const cny = ({ CNY = "0" }: Record<string, string>) => CNY;
    const total = (numbers: number[]) => String(numbers.reduce((sum, one) => sum + one));
    expect(digits(await page.locator(".key-value").allInnerTexts()).slice(2)).toEqual([
      total(Object.values(report.listed)),
      total(Object.values(report.provinces).map(({ certified }) => certified)),
      String(report.trades),
      cny(report.paid_minor),
      cny(report.reported_minor),
      cny(report.refunded_minor),
    ]);
    expect(digits(await income.locator("tbody .figures").allInnerTexts())).toEqual(
      Object.values(report.income_minor).map(cny),
    );
    expect(await barriers(page)).toEqual([]);
  });
}
