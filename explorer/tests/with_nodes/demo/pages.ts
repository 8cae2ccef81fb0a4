import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { barriers } from "../../browser.ts";
import { openEachPart } from "../../opened_figures.ts";

import { signIn } from "./fixture.ts";

const languages = [
  {
    locale: "en-GB",
  },
  {
    locale: "zh-CN",
  },
] as const;

export default function tests(): void {
  test.each(languages)("every page of the market opens, and has no barriers: $locale", async ({ locale }) => {
    const visit = async (page: Page, address: string) => {
      await page.evaluate((hash) => {
        location.hash = hash;
      }, address);
      await page.reload();
      await page.locator("main h1").waitFor();
      await page.waitForLoadState("networkidle");
      expect([address, await page.locator(".problem").allInnerTexts()]).toEqual([address, []]);
      expect([address, ...(await barriers(page))]).toEqual([address]);
    };
    /** The first link there to a page of this kind. */
    const linkTo = async (page: Page, kind: string) =>
      (await page.locator(`a[href^='#/${kind}/']`).first().getAttribute("href")) ?? `no link to ${kind}`;

    const vendor = await signIn("vendor-b", locale, "income");
    const sales = "sales?from=2023-01&to=2023-05";
    const counted = ["institutions", "listed", "dormant"];
    const lines = [...counted, sales, `${sales}&exchange=reported`, `${sales}&role=provider`];
    const market = [...lines.map((figure) => `#/market/2023/${figure}`), "#/market"];
    for (const address of ["#/", "#/income", "#/tasks", "#/sell", "#/draft", ...market]) {
      await visit(vendor, address);
    }
    await visit(vendor, await linkTo(vendor, "organisation"));
    const [deal, title] = [await linkTo(vendor, "deal"), await linkTo(vendor, "title")];
    for (const address of [deal, title]) await visit(vendor, address);

    const exchange = await signIn("exchange-a", locale, "nodes");
    for (const address of ["#/", "#/tasks", "#/month"]) await visit(exchange, address);
    await visit(exchange, await linkTo(exchange, "account"));

    const regulator = await signIn("regulator", locale, "nodes");
    for (const address of ["#/", "#/case", title.replace("title", "case")]) await visit(regulator, address);
  });

  test("behind each part of the market's value an auditor finds the sales that it adds up", async () => {
    const page = await signIn("auditor", "en-GB", "market");
    expect((await openEachPart(page)).length).toBeGreaterThan(2);
  });
}
