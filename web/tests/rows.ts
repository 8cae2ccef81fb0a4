import type { Page } from "playwright-core";
import { expect } from "vitest";
import { waitMs } from "./browser.ts";

/** Waits until a table has exactly these rows. Cells are separated by one space. */
export async function expectRows(
  page: Page,
  table: string,
  expected: readonly (string | RegExp)[],
): Promise<void> {
  const rows = page.getByRole("table", { name: table }).locator("tbody tr");
  const texts = async () => (await rows.allInnerTexts()).map((row) => row.replaceAll(/\s+/g, " ").trim());
  await expect
    .poll(texts, { timeout: waitMs })
    .toEqual(expected.map((row) => (typeof row === "string" ? row : expect.stringMatching(row))));
}
