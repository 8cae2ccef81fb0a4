// A customer's steps on the site, in either language.
import type { Page } from "playwright-core";
import { chooseLicence } from "../joining.ts";
import { confirm } from "../signing.ts";
import { act, mailed, mailsTo, site } from "./deployment.ts";
import { inspect } from "./devices.ts";
import { typedSecrets } from "./secrets.ts";

export type Customer = Record<"oid" | "mail" | "password" | "recoveryCode", string>;
type Name = string | RegExp;

export async function newCustomer(oid?: string): Promise<Customer> {
  const mail = `li.${crypto.randomUUID().slice(0, 5)}@customer.example`;
  return { oid: oid ?? (await act("oid")), mail, password: "青山 correct horse", recoveryCode: "" };
}

const main = (page: Page) => page.getByRole("main");
export const visit = (page: Page, address: string) => page.goto(`${site.url}/${address}`);
export const press = (page: Page, name: Name) =>
  main(page).getByRole("button", { name, exact: true }).click();
export const follow = (page: Page, name: Name) => main(page).getByRole("link", { name }).first().click();
export const shows = (page: Page, text: Name) => main(page).getByText(text).first().waitFor();
export const field = (page: Page, label: Name) => page.getByLabel(label, { exact: true });
export const passwordField = (page: Page) => field(page, /^(Password|密码)$/);
export const signedIn = (page: Page) => page.locator(".shell.member").waitFor();
export const proceed = (page: Page) => press(page, /^(Continue|继续)$/);
export const mailedLink = ({ mail }: Customer, ending: string) =>
  mailed(mail, new RegExp(`https://\\S+${ending}`));

/** Fills in a field, and submits its form with the Enter key. */
export async function enter(page: Page, label: Name, text: string): Promise<void> {
  await field(page, label).fill(text);
  await field(page, label).press("Enter");
}

export const enterPassword = (page: Page, password: string) => enter(page, /^(Password|密码)$/, password);

export async function confirmMail(page: Page, address: string): Promise<void> {
  const earlier = (await mailsTo(address)).length;
  await enter(page, /^(Email|电子邮箱)$/, address);
  await field(page, /^(Mailed code|验证码)$/).fill(
    await mailed(address, /(?<![\w-])\d{6}(?![\w-])/, earlier),
  );
  await inspect(page, `mail${new URL(page.url()).hash.replace(/\?next.*/, "").replaceAll(/\W+/g, "-")}`);
  await proceed(page);
}

export async function signIn(page: Page, { mail, password }: Customer): Promise<void> {
  await confirmMail(page, mail);
  await passwordField(page).waitFor();
  await inspect(page, "password");
  await enterPassword(page, password);
}

export async function choosePassword(page: Page, password: string): Promise<void> {
  typedSecrets.add(password);
  await field(page, /^(New password|新密码)$/).fill(password);
  await field(page, /^(Repeat the password|再次输入密码)$/).fill(password);
}

async function introduce(page: Page, { mail, oid, password }: Customer): Promise<void> {
  await confirmMail(page, mail);
  await field(page, /^(Unified social credit code|统一社会信用代码)$/).fill(oid);
  await field(page, /^(Your name|您的姓名)$/).fill("李娜");
  await choosePassword(page, password);
}

/** Sends the application, and returns its recovery code. */
export async function writeDownCode(page: Page): Promise<string> {
  const code = (await page.locator(".recovery-code").innerText()).replace("\n", " ");
  typedSecrets.add(code.slice(0, 19)).add(code.replaceAll(" ", ""));
  await inspect(page, "recovery-code");
  await press(page, /^(I have written it down|我已抄好)$/);
  await enter(page, /^(Last 8|恢复码的最后)/, code.slice(-9));
  await shows(page, /^(Awaiting review|待审核)$/);
  return code;
}

export async function apply(
  page: Page,
  customer: Customer,
  role = /buys data|购买数据/,
  start = "",
): Promise<void> {
  await visit(page, start);
  await follow(page, /^(Apply to join|申请加入)$/);
  await shows(page, /could sign in your name|以您的名义签署/);
  await introduce(page, customer);
  await field(page, /^(Organisation name|机构名称)$/).fill("远帆物流有限公司");
  await field(page, /^(Region|地区)$/).selectOption("31");
  await field(page, /^(Industry|行业)$/).selectOption("G");
  await field(page, role).check();
  await chooseLicence(page);
  await inspect(page, "application");
  await proceed(page);
  customer.recoveryCode = await writeDownCode(page);
  await inspect(page, "pending");
}

export async function joinAsBuyer(page: Page, customer: Customer): Promise<void> {
  await apply(page, customer);
  await act("approve", customer.oid);
  await shows(page, /^(Activate your account|启用账号)$/);
  await inspect(page, "activation");
  await enterPassword(page, customer.password);
  await shows(page, /^(Get started|新手指引)$/);
}

/** Completes the open form for a member's new account or forgotten password. */
export async function requestAccount(page: Page, customer: Customer): Promise<void> {
  await introduce(page, customer);
  await inspect(page, "request");
  await press(page, /^(Send application|提交申请)$/);
}

export async function enterReadyAccount(page: Page): Promise<void> {
  await shows(page, /^(Your account is ready|账号已可使用)$/);
  await follow(page, /^(Continue|继续)$/);
}

/** Without a password, the keys must be unlocked. */
export async function sign(page: Page, password?: string): Promise<void> {
  if (password) {
    await passwordField(page).fill(password);
    await inspect(page, "signing");
  }
  await confirm(page);
}

/** Starts in the catalogue, and returns the order's id. */
export async function placeOrder(page: Page, password?: string): Promise<string> {
  await page.locator(".tile").getByRole("link", { name: site.product }).click();
  await follow(page, /^(Order|订购)$/);
  await press(page, /^(Review order|核对订单)$/);
  await sign(page, password);
  await shows(page, /^(Awaiting seller|待卖方接受)$/);
  return new URL(page.url()).hash.replace("#/deal/", "");
}

/** Signs and funds the open contract request, and returns the mailed link to its delivery. */
export async function signContract(page: Page, customer: Customer, password?: string): Promise<string> {
  await page.getByRole("checkbox", { checked: true }).waitFor();
  await page.locator(".payment-total", { hasText: "100.00" }).waitFor();
  await sign(page, password);
  return mailedLink(customer, "/accept/1");
}

/** Returns the mailed link to the delivery. */
export async function joinAndBuy(page: Page, customer: Customer): Promise<string> {
  await joinAsBuyer(page, customer);
  await act("deposit", customer.oid, "1000.00");
  await visit(page, "#/catalogue");
  await visit(page, `#/inbox/${await act("offer", await placeOrder(page))}`);
  return signContract(page, customer);
}
