import { readFile } from "node:fs/promises";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { arrange } from "../src/components/table_rows.ts";
import { barriers, describePages, waitMs } from "./browser.ts";

test("a table sorts and filters by loaded names rather than ids", async () => {
  const names = ["Zhipu Credit", "Ａnhe Data", "Linxiu Data"];
  const columns = [
    { title: "Seller", show: String, csv: String, text: async (id: number) => names[id] ?? "" },
  ];
  const collator = new Intl.Collator("en");
  expect(await arrange([0, 1, 2], columns, "", { column: 0, order: "ascending" }, collator)).toEqual([
    1, 2, 0,
  ]);
  expect(await arrange([0, 1, 2], columns, " data ANHE", undefined, collator)).toEqual([1]);
});

describePages("the design system", (pages) => {
  const amounts = (page: Page) =>
    expect.poll(() => page.locator("tbody .figures").allTextContents(), { timeout: waitMs });
  const press = (page: Page, name: string) => page.getByRole("button", { name }).click();

  test.each([{ width: 1440 }, { width: 390, dark: true }])(
    "has no accessibility findings: %o",
    async (view) => {
      expect(await barriers(await pages.open("#/design", {}, view))).toEqual([]);
    },
  );

  test("a table pages, sorts numerically, filters, and exports all rows", async () => {
    const page = await pages.open("#/design", {});
    await press(page, "Next page");
    await page.getByText("6–10 of 12").waitFor();
    await press(page, "Amount");
    await amounts(page).toEqual(["−1,250.50", "0.00", "1,250.50", "2,501.00", "3,751.50"]);
    await page.getByLabel("Filter rows").fill("7,503");
    await amounts(page).toEqual(["7,503.00"]);
    expect(await page.locator("tfoot").count()).toBe(0);

    const [file] = await Promise.all([page.waitForEvent("download"), press(page, "CSV")]);
    const lines = (await readFile(await file.path(), "utf8")).trim().split(/\r?\n/);
    expect([lines.length, lines[1]]).toEqual([13, "Sale 1,2026-05-01T09:00:00+08:00,pending,-1250.50"]);
  });

  test("a table prints all its rows", async () => {
    const page = await pages.open("#/design", {});
    await press(page, "Next page");
    await page.evaluate(() =>
      addEventListener("beforeprint", () => {
        document.title = `${document.querySelectorAll("tbody tr").length} rows`;
      }),
    );
    await page.pdf();
    expect(await page.title()).toBe("12 rows");
  });

  test("a form moves the focus to the field with an error", async () => {
    const page = await pages.open("#/design", {});
    await press(page, "Continue");
    const notes = await page.locator("[aria-invalid=true]:focus").getAttribute("aria-describedby");
    expect(await page.locator(`[id="${notes}"]`).innerText()).toContain("Enter a price.");
  });

  test("the menu on a phone opens, and closes after navigation", async () => {
    const page = await pages.open("#/design", {}, { width: 390 });
    await press(page, "Menu");
    await page.getByRole("link", { name: "Nodes" }).click();
    await page.locator(".menu").waitFor({ state: "hidden" });
  });
});
