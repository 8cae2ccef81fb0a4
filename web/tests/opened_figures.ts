import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { waitMs } from "./browser.ts";

/** Opens each of these figures, and finds it again as the total of the table behind it. */
async function openEach(page: Page, figures: Locator, table: string): Promise<string[]> {
  const found: string[] = [];
  await figures.first().waitFor();
  for (let at = 0; at < (await figures.count()); at += 1) {
    const [figure = ""] = (await figures.nth(at).innerText()).split(/\s/);
    await figures.nth(at).click();
    const total = page
      .getByRole("table", { name: table, exact: true })
      .getByRole("row")
      .last()
      .getByRole("cell");
    // The table has no total until its rows have loaded.
    await expect.poll(() => total.last().innerText(), { timeout: waitMs }).toBe(figure);
    found.push(figure);
    await page.goBack();
    await figures.first().waitFor();
  }
  return found;
}

/** Of the market: the value of sales by exchange and by role, with the totals. */
export async function openEachPart(page: Page): Promise<string[]> {
  await page.getByRole("link", { name: "Distribution" }).click();
  const parts = (name: string) => page.getByRole("table", { name }).locator("td[data-title^=Value] a");
  return [
    ...(await openEach(page, parts("Sales by exchange"), "Sales")),
    ...(await openEach(page, parts("Gross sales by recipient"), "Sales")),
  ];
}
