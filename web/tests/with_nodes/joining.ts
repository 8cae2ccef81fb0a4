// The steps from an application to the first sign-in, in either language.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { confirm } from "./signing.ts";

export interface Company {
  readonly oid: string;
  readonly name: string;
  readonly email: string;
}

export const passphrase = "青山 correct horse";
export const licence = {
  name: "营业执照.pdf",
  mimeType: "application/pdf",
  buffer: Buffer.from("%PDF-1.4 licence"),
};

const press = (page: Page, name: RegExp) => page.getByRole("button", { name }).click();

export const chooseLicence = (page: Page) =>
  page.getByLabel(/^(Business licence|营业执照)$/).setInputFiles(licence);

/** Fills in the fields that every application has. */
export async function fillContact(page: Page, oid: string, person: string, email: string): Promise<void> {
  await page.getByLabel(/^(Unified social credit code|统一社会信用代码)$/).fill(oid);
  await page.getByLabel(/^(Your name|您的姓名)$/).fill(person);
  await page.getByLabel(/^(Email|电子邮箱)$/).fill(email);
  await page.getByLabel(/^(Passphrase|口令)$/).fill(passphrase);
  await page.getByLabel(/^(Repeat the passphrase|再次输入口令)$/).fill(passphrase);
}

/** Fills in the open form "Apply to join" for a buyer. */
export async function fillApplication(page: Page, { oid, name, email }: Company): Promise<void> {
  await fillContact(page, oid, "Li Na", email);
  await page.getByLabel(/^(Organisation name|机构名称)$/).fill(name);
  await page.getByLabel(/^(Region|地区)$/).selectOption("31");
  await page.getByLabel(/^(Industry|行业)$/).selectOption("G");
  await page.getByLabel(/buys data|购买数据/).check();
  await chooseLicence(page);
}

/** Continues from a filled form, and returns the path of the backup in `directory`. */
export async function saveBackup(page: Page, directory: string): Promise<string> {
  await press(page, /^(Continue|继续)$/);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    press(page, /^(Save backup|保存备份)$/),
  ]);
  const backup = join(directory, download.suggestedFilename());
  await download.saveAs(backup);
  return backup;
}

export async function sendApplication(page: Page): Promise<void> {
  await press(page, /^(Send application|提交申请)$/);
  await page.getByText(/^(Awaiting review|待审核)$/).waitFor();
}

/** Completes the open form "Apply to join", and returns the path of the backup. */
export async function apply(page: Page, company: Company, directory: string): Promise<string> {
  await fillApplication(page, company);
  const backup = await saveBackup(page, directory);
  await sendApplication(page);
  return backup;
}

/** Opens the oldest application with this name from the reviewer's queue. */
export async function openApplication(page: Page, name: string): Promise<void> {
  await page.evaluate(() => {
    location.hash = "#/applications";
  });
  await page
    .getByRole("table", { name: /^(Awaiting review|待审核)$/ })
    .getByRole("link", { name })
    .first()
    .click();
}

/** Admits a company, as its exchange. */
export async function approve(page: Page, name: string): Promise<void> {
  await openApplication(page, name);
  await press(page, /^(Approve|批准)$/);
  await confirm(page);
}

/** Submits a backup in the sign-in form. */
export async function openBackup(page: Page, backup: string): Promise<void> {
  await page.locator("input[accept*='.pem']").setInputFiles(backup);
  const field = page.getByLabel(/^(Passphrase|口令)$/);
  await field.fill(passphrase);
  await field.press("Enter");
}

/** Signs in from the approved application or, with `backup`, from the sign-in form. Ends at the home page's checklist. */
export async function firstSignIn(page: Page, backup?: string): Promise<void> {
  await (backup ? openBackup(page, backup) : press(page, /^(Sign in now|立即登录)$/));
  await confirm(page);
  await page.getByRole("heading", { name: /^(Get started|新手指引)$/ }).waitFor();
}
