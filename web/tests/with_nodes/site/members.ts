import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, inject, onTestFinished, test } from "vitest";
import { openApplication } from "../joining.ts";
import { downloadData } from "../newcomer.ts";
import { submitKeys } from "../people.ts";
import { confirm } from "../signing.ts";
import { attach, completeTask, openPage, openTask, review } from "../tasks.ts";
import { act, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import {
  type Customer,
  enterPassword,
  enterReadyAccount,
  field,
  follow,
  newCustomer,
  passwordField,
  placeOrder,
  press,
  requestAccount,
  shows,
  sign,
  signedIn,
  visit,
} from "./steps.ts";

async function signInToApp(member: string, usage: string): Promise<Page> {
  const app = await startApp(member);
  await submitKeys(app, [join(site.directory, "homes", member, `keys/${usage}.pem`)]);
  await signedIn(app);
  return app;
}

/** Requests an account, which the member's officer approves in the app by its confirmation code. */
async function addAccount(member: string, customer: Customer): Promise<Page> {
  const page = await startDevice(customer.mail);
  await visit(page, "#/sign-in");
  await follow(page, "开通网站账号");
  await shows(page, "有可能以您的名义签署");
  await requestAccount(page, customer);
  // A clerk's device has no key with which to read the application.
  if (member === "exchange") await enterPassword(page, customer.password);
  const code = (await page.getByText(/^\w{4}( \w{4}){3} ?$/).innerText()).trim();
  const app = await signInToApp(member, "officer");
  await openApplication(app, "李娜");
  await press(app, "批准");
  await app.getByLabel(code).check();
  await app.getByRole("radio", { name: /^财务/ }).check();
  await review(app);
  await confirm(app);
  await app.context().close();
  await enterReadyAccount(page);
  return page;
}

export default function tests(): void {
  let seller: Page;
  useDevices();

  test("a node's pages take no key, and link to the same page on the site", async () => {
    const page = await startDevice("visitor");
    await page.goto(`${site.node}/#/sign-in?next=%23/tasks`);
    await shows(page, "前往门户网站办理");
    expect(await page.locator("main input").count()).toBe(0);
    await inspect(page, "node");
    await follow(page, "前往门户网站办理");
    await field(page, "电子邮箱").waitFor();
    expect(page.url()).toBe(`${site.url}/#/sign-in?next=%23/tasks`);
  });

  test("a bank gets no account", async () => {
    const page = await startDevice("visitor");
    await visit(page, "#/join?for=key");
    await requestAccount(page, await newCustomer(site.oids.bank));
    await page.locator(".problem", { hasText: "E_ROLE" }).waitFor();
    await inspect(page, "bank");
    expect(await page.evaluate(() => localStorage.getItem("circula-device"))).toBeNull();
    await page.context().close();
  });

  test("a member adds an account, whose keys complete a purchase", async () => {
    const member = `buyer-${crypto.randomUUID().slice(0, 5)}`;
    const customer = await newCustomer(await act("member", member));
    const page = await addAccount(member, customer);
    await act("deposit", customer.oid, "100.00");
    await visit(page, "#/catalogue");
    const order = await placeOrder(page, customer.password);
    // The seller cannot read who signed the order, and its page chooses the buyer's newest CDO key.
    seller = await signInToApp("seller", "cdo");
    await openPage(seller, `#/tasks/${order}/answer_order`);
    await attach(seller, "contract.txt");
    await review(seller);
    await confirm(seller);
    const tasks = async () => JSON.stringify(await act("command", member, "tasks"));
    const [request = ""] = /ap-\w{26}/.exec(await tasks()) ?? [];
    await act("command", "exchange", "approval", "give", request);
    await visit(page, `#/inbox/${request}`);
    await page.reload();
    await page.getByRole("checkbox", { checked: true }).waitFor();
    await sign(page, customer.password);
    await expect.poll(tasks, { interval: 1000 }).toContain('"accept"');
    await openTask(page, "accept");
    expect(await downloadData(page)).toBe(site.data);
    await review(page);
    await sign(page);
    await page.context().close();
  });

  test("the exchange's clerk settles it, and has no session without the password", async () => {
    const clerk = await newCustomer(site.oids.exchange);
    const page = await addAccount("exchange", clerk);
    await enterPassword(page, clerk.password);
    await signedIn(page);
    await completeTask(page, "settle");
    await page.evaluate(() => localStorage.setItem("circula-session", "expired"));
    await page.reload();
    await follow(page, "登录");
    await passwordField(page).waitFor();
    await page.context().close();
  });

  test("without the portal, the seller's income statement verifies offline", async () => {
    await act("stop");
    onTestFinished(() => act<void>("restart", "ed25519"));
    await openPage(seller, "#/income");
    await seller.getByText("账本数据与证明一致").first().click();
    const [file] = await Promise.all([
      seller.waitForEvent("download", (one) => one.suggestedFilename().endsWith(".json")),
      seller.getByRole("button", { name: "保存证明" }).first().click(),
    ]);
    const proof = join(site.directory, "income.json");
    await file.saveAs(proof);
    await seller.context().setOffline(true);
    await seller.goto(inject("verifier"));
    await seller.setInputFiles("input[type=file]", [proof, join(site.directory, "policy.txt")]);
    await seller
      .getByText(/收入 ?100\.00/)
      .first()
      .waitFor();
  });
}
