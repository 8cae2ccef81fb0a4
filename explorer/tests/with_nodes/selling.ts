// The seller's four stages, in either language. Each helper waits for its form, fills it in and signs once.
import type { Page } from "playwright-core";
import { confirm } from "./signing.ts";

export const textFile = (name: string, text: string) => ({
  name,
  mimeType: "text/plain",
  buffer: Buffer.from(text),
});

export async function reviewAndSign(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^(Review|核对)$/ }).click();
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

/** Returns the id of the asset, which a registrar must then certify. */
export async function registerData(page: Page, name: string, more?: More): Promise<string> {
  await open(page);
  await page.getByLabel(/^(Name of the data|数据名称)$/).fill(name);
  await page.getByLabel(/^(Description|简介)$/).fill(name);
  await page.getByLabel(/^(Data file|数据文件)$/).setInputFiles(textFile("data.csv", name));
  await more?.();
  await reviewAndSign(page);
  return createdId(page, "as");
}

/** Returns the id of the product, which a registrar must then certify. */
export async function makeProduct(page: Page, asset: string, name: string, more?: More): Promise<string> {
  await open(page, asset);
  await page.getByLabel(/^(Product name|产品名称)$/).fill(name);
  await page.getByLabel(/^(Processing document|加工说明文件)$/).setInputFiles(textFile("process.txt", name));
  await more?.();
  await reviewAndSign(page);
  return createdId(page, "pd");
}

/** By default, the seller receives everything after a fee of 2%. The exchange and any other payee must then sign. */
export async function setSplit(page: Page, product: string, more?: More): Promise<void> {
  await open(page, product);
  await page.getByLabel(/^(Exchange fee|交易手续费)$/).waitFor();
  await more?.();
  await reviewAndSign(page);
}

/** Gives a second payee a share of the split. */
export async function addPayee(page: Page, oid: string, percent: number): Promise<void> {
  const shares = page.getByLabel(/^(Share|比例)$/);
  await shares.first().fill(String(100 - percent));
  await page.getByRole("button", { name: /^(Add|添加)/ }).click();
  await page
    .getByLabel(/^(Organisation|机构)$/)
    .nth(1)
    .selectOption(oid);
  await shares.nth(1).fill(String(percent));
}

/** Lists for the purpose "traffic-planning". The exchange must then sign. */
export async function listProduct(
  page: Page,
  product: string,
  price: string,
  description: string,
): Promise<void> {
  await open(page, product);
  await page.getByLabel(/^(Description|简介)$/).fill(description);
  await page.getByLabel(/^(Category|类别)$/).selectOption("transport");
  await fillOffer(page, price);
  await reviewAndSign(page);
}

/** The fields that a listing has under all rules versions. */
export async function fillOffer(page: Page, price: string): Promise<void> {
  await page.getByLabel(/^(Price per .+|单价 .+)$/).fill(price);
  await page.getByLabel(/^(Permitted purposes|允许的用途) 1$/).selectOption("traffic-planning");
  await page.getByLabel(/^(Terms of sale|销售条款文件)$/).setInputFiles(textFile("terms.txt", "Terms"));
}
