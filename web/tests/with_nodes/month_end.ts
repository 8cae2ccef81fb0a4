// The steps of payouts, invoices and the month end, in either language.
import { readFileSync } from "node:fs";
import { readTables } from "circula/tables";
import type { Locator, Page } from "playwright-core";
import { downloadAfter } from "./download.ts";
import { confirm } from "./signing.ts";
import { confirmAccountButton, enterBankAccount, openAccountTask, openPage, review } from "./tasks.ts";

export async function registerBankAccount(member: Page, number: string): Promise<void> {
  await openPage(member, "#/bank-account");
  await enterBankAccount(member, number);
  await confirm(member);
}

/** The oldest one that waits. It becomes usable after the chain's cooling-off period. */
export async function confirmBankAccount(bank: Page): Promise<void> {
  await openAccountTask(bank);
  await confirmAccountButton(bank).click();
  await confirm(bank);
}

export async function withdraw(member: Page, amount: string): Promise<void> {
  await openPage(member, "#/payout");
  await member.getByLabel(/^(Amount|金额)/).fill(amount);
  await review(member);
  await confirm(member);
}

/** From the to-do list. */
export async function openPaymentRun(bank: Page): Promise<void> {
  await openPage(bank, "#/tasks");
  await bank.locator("main a[href='#/payouts/run']").click();
}

export const runButton = (bank: Page) =>
  bank.getByRole("button", { name: /^(Download payment run|下载付款批次)$/ });

/** The name and the rows of the workbook that a button downloads. */
export async function downloadWorkbook(button: Locator): Promise<{ name: string; rows: string[][] }> {
  const [file] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  const rows = readTables(readFileSync(await file.path()))[0]?.rows ?? [];
  return { name: file.suggestedFilename(), rows: rows.map(({ cells }) => cells.map(({ text }) => text)) };
}

export async function downloadPaymentRun(clerk: Page) {
  await openPaymentRun(clerk);
  const [, ...rows] = (await downloadWorkbook(runButton(clerk))).rows;
  return rows.map(([holder = "", bank = "", account = "", amount = "", currency = "", reference = ""]) => ({
    holder,
    bank,
    account,
    amount: Number(amount).toFixed(2),
    currency,
    reference,
  }));
}

/** `month` is like "2026-06". Returns the verdict. */
export async function reconcile(page: Page, month: string, statement: string): Promise<string> {
  await openPage(page, `#/month/${month}`);
  await page
    .getByLabel(/^(Bank statement|银行对账单)/)
    .setInputFiles({ name: "statement.csv", mimeType: "text/csv", buffer: Buffer.from(statement) });
  return page.locator("main h2.banner-title").innerText();
}

/** The CSV file, which `circula tax-report` also writes. */
export async function downloadTaxReport(page: Page, month: string): Promise<string> {
  await openPage(page, `#/month/${month}`);
  await page.getByRole("link", { name: /^(Tax report|涉税报表)$/ }).click();
  const table = page.locator("figure", { hasText: /Sales and refunds by seller|各卖方的销售和退款/ });
  const [, text] = await downloadAfter(page, () => table.getByText("CSV", { exact: true }).click());
  return text;
}

/** From the to-do list, which offers it for two or more deliveries. */
export async function chooseInvoices(seller: Page, names: readonly string[]): Promise<void> {
  await openPage(seller, "#/tasks");
  await seller.locator("main a[href='#/tasks/invoices']").click();
  await seller
    .getByLabel(/^(Choose invoices|选择发票)$/)
    .setInputFiles(names.map((name) => ({ name, mimeType: "application/pdf", buffer: Buffer.from(name) })));
}

/** Returns the number of signatures. */
export async function signInvoices(seller: Page): Promise<number> {
  await seller.locator("main .banner .primary").click();
  const next = seller.getByRole("button", { name: /^(Continue|继续)$/ });
  for (let signatures = 1; ; ++signatures) {
    await confirm(seller);
    if ((await next.count()) === 0) return signatures;
    await next.click();
    await next.waitFor({ state: "detached" });
  }
}
