// A buyer gets unused money back. The details of its bank account reach the bank through the portal.
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { jargonIn } from "./demo/jargon.ts";
import { measureFromNow } from "./effort.ts";
import { newPerson } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm } from "./signing.ts";
import {
  bankReference,
  confirmAccountButton,
  enterBankAccount,
  openAccountTask,
  openPage,
  openTask,
  requestPayout,
  review,
  saveDetails,
} from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

describe.skipIf(!program || !chromiumPath)("payouts (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Rehearsal;
  let portal: TestPortal;
  let browser: Browser;
  let buyer: Page;
  let bank: Page;
  let deposit: string;
  const errors: string[] = [];

  const run = (member: string, command: string) =>
    market.run(...command.split(" "), "--home", `homes/${member}`);
  const submit = (member: string, command: string): string =>
    JSON.parse(run(member, `submit ${command} -y --json`)).id;
  const shows = (page: Page, text: string) => page.locator("main").getByText(text).first().waitFor();

  async function inspect(page: Page, name: string): Promise<void> {
    if (screenshots)
      await page.screenshot({ path: join(screenshots, `payouts-${name}.png`), fullPage: true });
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  }

  async function expectObstacles(...texts: string[]): Promise<void> {
    await openPage(buyer, "#/payout");
    for (const text of texts) await shows(buyer, text);
    expect(await buyer.locator("main .banner").count()).toBe(texts.length);
    expect(await buyer.locator("main form").count()).toBe(0);
    expect(jargonIn(await buyer.locator("main").innerText(), false)).toEqual([]);
  }

  async function openOwnTask(name: string): Promise<void> {
    await openPage(buyer, "#/tasks");
    await buyer.locator("main").getByRole("link", { name }).first().click();
  }

  async function signIn(member: string): Promise<Page> {
    const { page } = await newPerson(browser, market, member, (error) => errors.push(error), {
      locale: "zh-CN",
    });
    await page.setViewportSize({ width: 390, height: 844 });
    return page;
  }

  beforeAll(async () => {
    market = rehearse(
      "--profile",
      "production",
      "--clock",
      "scripted",
      "--time",
      "2026-06-01T09:00:00+08:00",
    );
    run("exchange-a", "key new portal --usage system");
    submit("exchange-a", "key add portal");
    portal = await startPortal(market);
    browser = await startBrowser();
    buyer = await signIn("buyer");
    bank = await signIn("bank");
  }, slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    await portal?.stop();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test("one form registers an account, without a file", async () => {
    await expectObstacles("暂无可出金的余额", "尚未登记银行账户");
    await inspect(buyer, "nothing");
    await buyer.getByRole("link", { name: "登记银行账户" }).click();
    await buyer.getByLabel("户名").fill("A｜B");
    await enterBankAccount(buyer, "工商银行");
    for (const text of ["不要包含竖线", "请填写完整的银行账号"]) await shows(buyer, text);
    await inspect(buyer, "register");
    await buyer.getByLabel("户名").fill("Harbour <Data> Ltd");
    await enterBankAccount(buyer, "６２２２ 0000-4711");
    await confirm(buyer);
    deposit = submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 500.00 --reference T-1 --value-date 2026-06-01",
    );
    await expectObstacles("正在等待结算银行确认");
  });

  test("the bank's task refuses altered details, and confirms the registered ones", async () => {
    await bank.route(/v1\/documents\/\w/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replace("6222", "6223") });
    });
    await openAccountTask(bank);
    await shows(bank, "与摘要不一致");
    await inspect(bank, "altered");
    expect(await confirmAccountButton(bank).count()).toBe(0);
    expect(await bank.getByText("6223").count()).toBe(0);
    await bank.unrouteAll();
    await openAccountTask(bank);
    for (const text of ["HARBOUR <DATA> LTD", "622200004711", "户名与该成员登记的机构名称不同"])
      await shows(bank, text);
    await inspect(bank, "confirm");
    await confirmAccountButton(bank).click();
    await confirm(bank);
  });

  test("the page names the 24 hours and a freeze", async () => {
    const freeze = submit("regulator", "freeze @buyer --reason inquiry --document policy.txt");
    await expectObstacles("已被监管机构冻结", "2026年6月2日");
    await inspect(buyer, "obstacles");
    run("exchange-a", "clock advance --by 1d");
    await expectObstacles("已被监管机构冻结");
    submit("regulator", `unfreeze ${freeze} --reason closed`);
  });

  test("a withdrawal takes 3 clicks, and a returned one is requested again from its task", async () => {
    const effort = await measureFromNow(buyer);
    await requestPayout(buyer);
    expect(effort).toEqual({ clicks: 2, signatures: 1, fields: 0, files: 0 });
    await expectObstacles("暂无可出金的余额");
    await openTask(bank, "pay");
    for (const text of ["622200004711", "账本数据与证明一致"]) await shows(bank, text);
    await inspect(bank, "pay");
    await bank.getByRole("radio", { name: /退回/ }).check();
    await bank.getByLabel(bankReference).fill("R-1");
    await review(bank);
    await confirm(bank);

    await openOwnTask("重新申请被退回的出金");
    await buyer.getByLabel("金额").waitFor();
    await inspect(buyer, "form");
    await review(buyer);
    await buyer.locator(".confirmation").waitFor();
    await inspect(buyer, "review");
    await confirm(buyer);
  });

  test("a debt blocks payouts, and its task leads to the transfer that repays it", async () => {
    run("bank", `draft deposit correct ${deposit} --amount 400.00 --reason typo -o correction.json`);
    for (const member of ["bank", "exchange-a"]) run(member, "sign correction.json --submit -y");
    await expectObstacles("有欠款，请先还清", "暂无可出金的余额");
    await openOwnTask("入金以偿还欠款");
    await buyer.getByRole("link", { name: "偿还欠款" }).click();
    await shows(buyer, "100.00");
    await openPage(buyer, `#/balance/repay/${market.oid("exchange-a")}/CNY`);
    await buyer.locator(".draft", { hasText: "清偿其欠款" }).locator(".refusal").waitFor();
    submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 100.00 --reference T-2 --value-date 2026-06-01",
    );
    expect(run("buyer", "tasks --json")).not.toContain("repay_debt");
  });

  test("the bank refuses an account, and the member removes one", async () => {
    await openPage(buyer, "#/bank-account");
    await enterBankAccount(buyer, "6222 0000 5555");
    await confirm(buyer);
    await openAccountTask(bank);
    await bank.getByRole("button", { name: "拒绝该账户" }).click();
    await confirm(bank);
    await openPage(buyer, "#/payouts");
    await shows(buyer, "工商银行 4711");
    await inspect(buyer, "list");
    await buyer.getByRole("button", { name: "移除" }).click();
    await confirm(buyer);
    await expectObstacles("暂无可出金的余额", "已由本机构或结算银行停用");
  });

  test("while the portal is down, the page saves files that the command line accepts", async () => {
    await portal.stop();
    await openPage(buyer, "#/bank-account");
    await enterBankAccount(buyer, "6222 0000 8888");
    await buyer.getByRole("button", { name: "自行发送账户信息" }).click();
    await buyer.locator(".confirmation .primary").click();
    await shows(buyer, "请先保存这两个文件");
    await inspect(buyer, "files");
    const [details] = await saveDetails(buyer, market.directory);
    await confirm(buyer);
    submit("bank", `payout-account confirm 8888 --payee @buyer --exchange @exchange-a --details ${details}`);
  });
});
