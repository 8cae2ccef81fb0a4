// A bank clerk's steps with a statement, in either language.
import type { Page } from "playwright-core";
import { confirm } from "./signing.ts";
import { openPage } from "./tasks.ts";

export interface StatementLine {
  /** As in "2026-06-01". */
  readonly date: string;
  readonly reference: string;
  /** A debit starts with "-". */
  readonly amount: string;
  readonly name: string;
  /** For a payout, it contains the transfer reference. */
  readonly remark?: string;
}

/** A CSV file with the headings of a Chinese bank's export. */
export const statementText = (lines: readonly StatementLine[]): string =>
  [
    "交易日期,交易流水号,借方发生额,贷方发生额,对方户名,附言",
    ...lines.map(({ date, reference, amount, name, remark = "" }) =>
      [
        date,
        reference,
        ...(amount.startsWith("-") ? [amount.slice(1), ""] : ["", amount]),
        `"${name}"`,
        remark,
      ].join(),
    ),
  ].join("\r\n");

const checked = (page: Page) => page.getByRole("button", { name: /^(Check again|重新检查)$/ }).waitFor();

/** Starts from the Deposits page, and ends when the rows are checked. `account` is "EXCHANGE-CNY". */
export async function uploadStatement(page: Page, text: string, account?: string): Promise<void> {
  await openPage(page, `#/deposits${account ? `?account=${account}` : ""}`);
  await page.getByRole("link", { name: /^(Import statement|导入对账单)$/ }).click();
  await page
    .getByLabel(/^(Choose file|选择文件)$/)
    .setInputFiles({ name: "statement.csv", mimeType: "text/csv", buffer: Buffer.from(text) });
  await page.getByRole("button", { name: /^(Check rows|检查数据)$/ }).click();
  await checked(page);
}

export async function openUnmatched(page: Page, account?: string): Promise<void> {
  await openPage(page, `#/deposits${account ? `?account=${account}` : ""}`);
  await page.getByRole("link", { name: /^(Unmatched money|待认领款项)$/ }).click();
  await checked(page);
}

export const unmatchedRow = (page: Page, payer: string) =>
  page.getByRole("table", { name: /^(Unmatched money|待认领款项)$/ }).locator("tr", { hasText: payer });

/** Without a member's code, it confirms the proposal. */
export async function assignPayer(page: Page, payer: string, member?: string): Promise<void> {
  const row = unmatchedRow(page, payer);
  if (member) await row.locator("select").selectOption(member);
  await row.getByRole("button", { name: /^(Assign|指定)$/ }).click();
  await row.getByRole("button", { name: /^(Change|变更|更改|修改)$/ }).waitFor();
}

export async function markReturned(page: Page, payer: string): Promise<void> {
  const row = unmatchedRow(page, payer);
  await row.getByRole("button", { name: /^(Mark as returned|标记为已退还)$/ }).click();
  await row.getByText(/^(Returned to the payer|已退还付款人)$/).waitFor();
}

/** The first clerk signs each stage of the checked rows. Returns the number of confirmations. */
export async function signStatement(page: Page): Promise<number> {
  for (let stages = 0; ; stages += 1) {
    await checked(page);
    if (await page.locator(".key-figures > div", { hasText: /^(Ready to sign|待签署)0\s*$/ }).count())
      return stages;
    const button = await page.waitForSelector(".confirmation .primary");
    await button.press("Enter"); // a click could miss while the table loads
    await page.waitForFunction((element) => !element.isConnected, button);
  }
}

/** The second clerk opens a batch of deposits, or of payouts, from To do. */
export async function openTransfers(page: Page, kind: "deposits" | "payouts"): Promise<void> {
  await openPage(page, "#/tasks");
  const hasText = kind === "deposits" ? /deposit|入金/i : /Confirm the reported payout|复核已付款的出金/;
  const row = page.locator("tr", { hasText });
  await row.locator("a[href^='#/inbox/']").first().click();
  await page
    .locator(".facts")
    .getByText(/^Total of the|合计$/)
    .first()
    .waitFor();
}

/** Signs one batch, of up to 50 requests. */
export async function signTransfers(page: Page, kind: "deposits" | "payouts"): Promise<void> {
  await openTransfers(page, kind);
  await confirm(page);
}

/** Ends once the reversal is sent to its other signers. */
export async function reverseDeposit(
  page: Page,
  reference: string,
  reason: string,
  account?: string,
): Promise<void> {
  await openPage(page, `#/deposits${account ? `?account=${account}` : ""}`);
  await page.getByLabel(/^(Find by reference|按流水号查找)$/).fill(reference);
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.querySelectorAll("main tbody tr").length === 1);
  await page.getByRole("link", { name: /^(Make correction|更正)$/ }).click();
  await page.getByLabel(/^(Reason|原因|理由)$/).fill(reason);
  await page.locator("main form [type=submit]").click();
  await confirm(page);
}
