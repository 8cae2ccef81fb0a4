// The seller's application, in either language.
import type { Page } from "playwright-core";
import { vi } from "vitest";
import { waitMs } from "../browser.ts";
import { confirm } from "./signing.ts";
import { openPage } from "./tasks.ts";

export const textFile = (name: string, text: string) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(text),
});

/** Presses Next until the seller's form has no further step or shows an error, and then Review. */
export async function reviewForm(page: Page): Promise<void> {
  const next = page.getByRole("button", { name: /^(Next|下一步)$/ });
  const review = page.getByRole("button", { name: /^(Review|核对)$/ });
  const step = () => page.locator(".application .stepper .done").count();
  const errors = () => page.locator(".application [aria-invalid=true]").count();
  for (await next.or(review).waitFor(); await next.isVisible();) {
    const before = await step();
    await next.click();
    await vi.waitUntil(async () => (await step()) !== before || (await errors()) > 0, { timeout: waitMs });
    if ((await step()) <= before) return;
  }
  await review.click();
}

export async function reviewAndSign(page: Page): Promise<void> {
  await reviewForm(page);
  await confirm(page);
}

const open = (page: Page, id = "") =>
  page.evaluate((hash) => location.assign(hash), id ? `#/sell/${id}` : "#/sell");

async function createdId(page: Page, prefix: string): Promise<string> {
  await page.waitForURL(({ hash }) => hash.startsWith(`#/sell/${prefix}-`));
  return new URL(page.url()).hash.slice("#/sell/".length);
}

/** Fills in further fields before the review. */
type More = () => Promise<unknown>;

async function fillData(page: Page, name: string): Promise<void> {
  await open(page);
  await page.getByLabel(/^(Name of the data|数据名称)$/).fill(name);
  await page.getByLabel(/^(Description|说明)$/).fill(name);
  await page.getByLabel(/^(Data file|数据文件)$/).setInputFiles(textFile("data.csv", name));
}

export async function fillProduct(page: Page, name: string): Promise<void> {
  await page.getByLabel(/^(Product name|产品名称)$/).fill(name);
  await page.getByLabel(/^(Processing document|加工说明文件)$/).setInputFiles(textFile("process.txt", name));
}

const registerOnly = (page: Page) => page.getByLabel(/^(Register only|仅办理登记)/).check();

/** `fill` completes the parts after the data. Returns the id of the asset, which a registrar must then certify. */
export async function applyToSell(page: Page, name: string, fill: More): Promise<string> {
  await fillData(page, name);
  await fill();
  await reviewAndSign(page);
  return createdId(page, "as");
}

/** Signs the next stage of a saved application. Only a portal puts it in the queue. Returns the id of the product. */
export async function continueSelling(
  page: Page,
  from: "tasks" | "data" | "products" = "tasks",
  beforeSigning?: More,
): Promise<string> {
  await openPage(page, `#/${from}`);
  await page.locator("main tbody a[href^='#/sell/']").last().click();
  await beforeSigning?.();
  await confirm(page);
  return createdId(page, "pd");
}

/** Registers without selling. */
export const registerData = (page: Page, name: string, more?: More) =>
  applyToSell(page, name, () => registerOnly(page).then(more));

/** Registers without selling. Returns the id of the product, which a registrar must then certify. */
export async function makeProduct(page: Page, asset: string, name: string, more?: More): Promise<string> {
  await open(page, asset);
  await fillProduct(page, name);
  await more?.();
  await registerOnly(page);
  await reviewAndSign(page);
  return createdId(page, "pd");
}

/** Gives a second payee a share of the split. */
export async function addPayee(page: Page, oid: string, percent: number): Promise<void> {
  const shares = page.getByLabel(/^(Share|份额)$/);
  await shares.first().fill(String(100 - percent));
  await page.getByRole("button", { name: /^(Add.*Payees|添加.*收款方)$/ }).click();
  await page
    .getByLabel(/^(Organisation|机构)$/)
    .nth(1)
    .selectOption(oid);
  await shares.nth(1).fill(String(percent));
}

/** Lists for the purpose "traffic-planning", with a fee of 2% unless a split is in force. The exchange must then sign. */
export async function listProduct(
  page: Page,
  product: string,
  price: string,
  description: string,
): Promise<void> {
  await open(page, product);
  await page.getByLabel(/^(Text of the product page|产品介绍)$/).fill(description);
  await page.getByLabel(/^(Category|类别)$/).selectOption("transport");
  await fillOffer(page, price);
  await reviewAndSign(page);
}

/** The fields that a listing has under all rules versions. */
export async function fillOffer(page: Page, price: string): Promise<void> {
  await page.getByLabel(/^(Price per .+|单价 .+)$/).fill(price);
  for (const fee of await page.getByLabel(/^(Exchange fee|交易服务费率)$/).all()) await fee.fill("2");
  await page.getByLabel(/^(Permitted purposes|允许用途) 1$/).selectOption("traffic-planning");
  await page.getByLabel(/^(Terms of sale|销售条款文件)$/).setInputFiles(textFile("terms.txt", "Terms"));
}
