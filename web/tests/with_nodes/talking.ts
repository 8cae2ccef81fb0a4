// Documents and messages, in either language. These steps need a portal.
import { readFileSync } from "node:fs";
import type { Locator, Page } from "playwright-core";
import { findProduct } from "./shopping.ts";
import { openPage } from "./tasks.ts";

/** Saves the document with this file name from the current page, and returns its content. */
export async function openDocument(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.locator(".document").getByRole("button", { name, exact: true }).first().click(),
  ]);
  return readFileSync(await download.path(), "utf8");
}

/** A deal's page has a further thread for each dispute, above its own. */
export const thread = (page: Page): Locator => page.locator("section", { has: page.getByRole("log") }).last();

export const messageBox = (within: Locator) => within.getByLabel(/^(Your message|消息内容)$/);
export const sendButton = (within: Locator) => within.getByRole("button", { name: /^(Send|发送)$/ });

/** Waits until the message appears in the thread. */
export async function sendMessage(page: Page, text: string, within = thread(page)): Promise<void> {
  await messageBox(within).fill(text);
  await sendButton(within).click();
  await within.getByRole("log").getByText(text).waitFor();
}

/** Asks the seller of a product in the catalogue. */
export async function enquire(page: Page, product: string, text: string): Promise<void> {
  await findProduct(page, product);
  await sendMessage(page, text);
}

/** Opens the first thread of the list, where unread ones come first. */
export async function openThread(page: Page, text: string | RegExp = ""): Promise<void> {
  await openPage(page, "#/messages");
  await page.locator("tr", { hasText: text }).locator("a[href^='#/messages/']").first().click();
  await page.getByRole("log").waitFor();
}

/** On the page of an order or of its thread. */
export async function offerPrice(page: Page, total: string): Promise<void> {
  await page.getByText(/^(Offer another price|议价)$/).click();
  await page.getByLabel(/^(Offered total|报价总额)$/).fill(total);
  await page.getByRole("button", { name: /^(Send offer|发送报价)$/ }).click();
  await page.getByText(/Waiting for the other side|等待对方接受/).waitFor();
}

/** On the page of an order or of its thread. */
export async function acceptPrice(page: Page): Promise<void> {
  const accept = thread(page).getByRole("button", { name: /^(Accept|接受) \d/ });
  await accept.click();
  await accept.waitFor({ state: "detached" });
  await thread(page)
    .getByText(/^(Agreed price|协商价格)/)
    .waitFor();
}
