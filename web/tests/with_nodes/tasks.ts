// Tasks, deposits and payout requests, in either language. A task is identified by the node's code for its action.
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
  await page.locator("main .primary").click();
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

/** Requests the whole available balance, unless `amount` is given. */
export async function requestPayout(page: Page, amount?: string): Promise<void> {
  await openPage(page, "#/payouts");
  await page.locator("main .primary").click();
  await page.getByLabel(/^(Bank account|银行账户)$/).fill("Operating account 6222 4711");
  if (amount) await page.getByLabel(/^(Amount|金额)$/).fill(amount);
  else await page.getByRole("button", { name: /^(Whole balance|全部余额)$/ }).click();
  await review(page);
  await page.locator(".draft").getByText("Operating account 6222 4711").waitFor();
  await confirm(page);
}
