// A buyer's steps, in either language.
import type { Page } from "playwright-core";
import { confirm } from "./signing.ts";

/** Searches the catalogue for a product, and opens its page. */
export async function findProduct(page: Page, title: string): Promise<void> {
  await page.evaluate(() => {
    location.hash = "#/catalogue";
  });
  const search = page.getByRole("searchbox", { name: /^(Search products|搜索产品)/ });
  await search.fill(title);
  await search.press("Enter");
  await page.locator("main a[href^='#/find/']").waitFor();
  await page.locator(".tile").getByRole("link", { name: title }).click();
  await page.getByRole("heading", { level: 1, name: title }).waitFor();
}

/** Signs the completed order form, and returns the address of the new order. */
export async function submitOrder(page: Page): Promise<string> {
  await page.getByRole("button", { name: /^(Review order|核对订单)$/ }).click();
  await confirm(page);
  await page.getByText(/^(Awaiting seller|待卖方接受)$/).waitFor();
  return page.evaluate(() => location.hash);
}

/** Orders one unit for the listing's first purpose. */
export async function orderProduct(page: Page, title: string): Promise<string> {
  await findProduct(page, title);
  await page.getByRole("link", { name: /^(Order|订购)$/ }).click();
  return submitOrder(page);
}
