// Tasks, deposits and payout requests, in either language. A task is identified by the node's code for its action.
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { confirm } from "./signing.ts";

export const bankReference = /^(Bank reference|银行流水号)$/;

/** Passes through another page, because an open page does not reload its data. */
export async function openPage(page: Page, address: string): Promise<void> {
  const go = (hash: string) => page.evaluate((target) => location.assign(target), hash);
  await go("#/no-such-page");
  await page.getByRole("heading", { name: /^(Page not found|页面不存在)$/ }).waitFor();
  await go(address);
}

/** Opens the oldest task with this action, among the rows that contain `text`. */
export async function openTask(page: Page, action: string, text: string | RegExp = ""): Promise<void> {
  await openPage(page, "#/tasks");
  const link = `a[href^='#/tasks/']:is([href$='/${action}'], [href*='/${action}/'])`;
  await page.locator("tr", { hasText: text }).locator(link).first().click();
  await page.locator("main form").waitFor();
}

export const review = (page: Page) => page.locator("main form [type=submit]").click();

/** Skips the file check in a task's summary. */
export const attach = (within: Page | Locator, name: string) =>
  within
    .locator("//input[@type='file'][ancestor::form]")
    .setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(name) });

type Fill = (page: Page) => Promise<unknown>;

/** The inputs that have no default. */
export const defaultFills: Readonly<Record<string, Fill>> = {
  sign_contract: (page) => attach(page, "contract.txt"),
  finish: (page) => attach(page, "delivery.csv"),
  settle: (page) => attach(page, `invoice-${crypto.randomUUID()}.txt`),
  pay: (page) => page.getByLabel(bankReference).fill(crypto.randomUUID()),
};

export const acceptOnly: Fill = (page) => page.getByLabel(/agree the contract later|合同另行商定/).check();

/** Signs the task's first response, unless `fill` selects another. */
export async function completeTask(
  page: Page,
  action: string,
  fill = defaultFills[action],
  text?: string,
): Promise<void> {
  await openTask(page, action, text);
  await fill?.(page);
  await review(page);
  await confirm(page);
}

export interface Deposit {
  readonly oid: string;
  readonly amount: string;
  readonly reference: string;
}

export async function enterDeposits(page: Page, deposits: readonly Deposit[]): Promise<void> {
  await openPage(page, "#/deposits");
  await page.locator("main a[href^='#/deposits/new']").click();
  for (const [index, { oid, amount, reference }] of deposits.entries()) {
    if (index > 0) await page.getByRole("button", { name: /^(Add another deposit|再添加一笔)$/ }).click();
    const fields = page.locator("fieldset.card").nth(index);
    await fields.getByLabel(/^(Member|成员)$/).selectOption(oid);
    await fields.getByLabel(/^(Amount|金额)$/).fill(amount);
    await fields.getByLabel(bankReference).fill(reference);
  }
  await review(page);
}

export async function recordDeposit(page: Page, deposit: Deposit): Promise<void> {
  await enterDeposits(page, [deposit]);
  await confirm(page);
}

/** Completes the open form for a bank account, up to its review. */
export async function enterBankAccount(page: Page, number: string): Promise<void> {
  await page.getByLabel(/^(Bank name|开户行)$/).fill("工商银行");
  await page.getByLabel(/^(Account number|账号)$/).fill(number);
  await review(page);
}

/** Saves the details and their salt, which a registration offers if no portal takes them. */
export async function saveDetails(page: Page, directory: string): Promise<string[]> {
  const paths: string[] = [];
  for (const name of [/\.txt$/, /\.salt$/]) {
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name }).click(),
    ]);
    const path = join(directory, file.suggestedFilename());
    await file.saveAs(path);
    paths.push(path);
  }
  return paths;
}

export async function openAccountTask(bank: Page): Promise<void> {
  await openPage(bank, "#/tasks");
  await bank.locator("tr a[href$='/confirm_account']").first().click();
}

export const confirmAccountButton = (bank: Page) =>
  bank.getByRole("button", { name: /^(Confirm account|确认账户)$/ });

/** Requests the whole available balance, from the page Balance. */
export async function requestPayout(page: Page): Promise<void> {
  await openPage(page, "#/balance");
  await page.locator("main a[href='#/payout']").click();
  await review(page);
  await confirm(page);
}
