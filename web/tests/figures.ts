import { readFile } from "node:fs/promises";
import type { Locator, Page } from "playwright-core";

/** Waits until the key figure with this label has exactly this value. */
export function keyFigure(page: Page, label: string, value: string): Promise<void> {
  return page
    .locator(".key-figures > div", { has: page.getByText(label, { exact: true }) })
    .locator(".key-value", { hasText: new RegExp(`^${value.replaceAll(".", "\\.")}\\s*([A-Z]*|元)$`) })
    .waitFor();
}

/** Clicks a button, and returns the text of the file that it downloads. */
export async function downloaded(button: Locator): Promise<string> {
  const [file] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  return readFile(await file.path(), "utf8");
}

/** The sum of the bars of the income chart, in minor units. */
export async function chartTotal(page: Page): Promise<bigint> {
  await page.locator(".bar-chart").waitFor();
  const labels = await page.locator(".bar-chart title").allTextContents();
  return labels.reduce(
    (sum, text) => sum + BigInt(text.replace(/.*: |[,.A-Z元\s]/g, "").replace("−", "-")),
    0n,
  );
}
