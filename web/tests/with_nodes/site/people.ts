// An officer adds colleagues with roles, and removes one. Each has only a phone.

import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { slowMachineMs } from "../../browser.ts";
import { measureFromNow } from "../effort.ts";
import { openApplication } from "../joining.ts";
import { submitKeys } from "../people.ts";
import { enterBankAccount, openPage, review } from "../tasks.ts";
import { act, mailed, site } from "./deployment.ts";
import { inspect, startApp, startDevice, useDevices } from "./devices.ts";
import {
  apply,
  type Customer,
  enter,
  enterPassword,
  enterReadyAccount,
  field,
  follow,
  newCustomer,
  placeOrder,
  press,
  requestAccount,
  shows,
  sign,
  signContract,
  signedIn,
  signIn,
  visit,
} from "./steps.ts";

export default function tests(): void {
  let founder: Customer;
  let trader: Customer;
  let officer: Page;
  let colleague: Page;
  let delivery: string;
  useDevices();

  const rowOf = ({ mail }: Customer) => officer.locator("tr", { hasText: mail });

  /** The connector's HTTP status for an API key. */
  const statusOf = (token: string) =>
    officer.evaluate(
      async ([url, key, chain]) =>
        (
          await fetch(`${url}/v1/access`, {
            headers: { authorization: `Bearer ${key}`, "Circula-Chain": chain },
          })
        ).status,
      [
        site.connector,
        token,
        JSON.parse(Buffer.from(token.split(".")[1] ?? "", "base64url").toString()).aud,
      ] as const,
    );

  async function add(person: Customer, role: RegExp): Promise<Page> {
    await openPage(officer, "#/settings/people");
    const page = await startDevice(person.mail);
    await page.goto(await officer.locator("pre.secret").innerText());
    await requestAccount(page, person);
    const code = (await page.getByText(/^\w{4}( \w{4}){3} ?$/).innerText()).trim();
    await openApplication(officer, "李娜");
    await press(officer, "批准");
    await officer.getByLabel(code).check();
    await officer.getByRole("radio", { name: role }).check();
    await inspect(officer, "role");
    await review(officer);
    await sign(officer);
    await enterReadyAccount(page);
    await signedIn(page);
    return page;
  }

  beforeAll(async () => {
    founder = await newCustomer();
    officer = await startDevice("officer");
    await apply(officer, founder);
    await act("approve", founder.oid);
  }, 3 * slowMachineMs);

  test("a buyer registers its bank account at activation, without the recovery code or a file", async () => {
    await officer.getByRole("checkbox", { name: /登记银行账户/ }).check();
    await enterPassword(officer, founder.password);
    await enterBankAccount(officer, "6222 0000 4711");
    await shows(officer, "622200004711");
    await inspect(officer, "account-review");
    await sign(officer);
    await follow(officer, "继续");
    expect(JSON.stringify(await act("command", "bank", "tasks"))).toContain(
      `payout_accounts/${founder.oid}@`,
    );
    await act("deposit", founder.oid, "1000.00");
    await visit(officer, "#/catalogue");
    await visit(officer, `#/inbox/${await act("offer", await placeOrder(officer))}`);
    delivery = await signContract(officer, founder);
  });

  test("a viewer reads, but cannot sign", async () => {
    const viewer = await newCustomer(founder.oid);
    await (await add(viewer, /^查看员/)).context().close();
    const page = await startDevice("viewer's laptop");
    await visit(page, "#/sign-in");
    await signIn(page, viewer);
    await signedIn(page);
    await page.goto(delivery);
    await page.getByText("API 密钥和连接器").click();
    await press(page, "创建 API 密钥");
    await enterPassword(page, viewer.password);
    await shows(page, "您的角色是查看员");
    await page.context().close();
    await openPage(officer, "#/settings/people");
    await rowOf(viewer).getByText("查看员").waitFor();
  });

  test("the signing app lists an organisation that has only key files", async () => {
    const app = await startApp("seller");
    await submitKeys(app, [join(site.directory, "homes/seller/keys/cdo.pem")]);
    await signedIn(app);
    await openPage(app, "#/settings/people");
    await app.locator("tr", { hasText: /密钥文件.*管理员.*唯一的管理员不能移除/ }).waitFor();
    await inspect(app, "people-app");
    await app.context().close();
  });

  test("one confirmation removes a trader, after naming the API keys and requests that end", async () => {
    trader = await newCustomer(founder.oid);
    colleague = await add(trader, /^交易员/);
    const createKey = async (page: Page, name: string, password?: string) => {
      await openPage(page, new URL(delivery).hash);
      await page.getByText("API 密钥和连接器").click();
      await field(page, "密钥名称").fill(name);
      await press(page, "创建 API 密钥");
      if (password) await enterPassword(page, password);
      return page.locator("pre.secret").first().innerText();
    };
    const ending = await createKey(colleague, "夜间<同步>", trader.password);
    const staying = await createKey(officer, "报表");
    await openPage(colleague, "#/bank-account");
    await enterBankAccount(colleague, "6222 0000 9999");
    await press(colleague, "取消");
    await sign(colleague, trader.password);
    await openPage(colleague, "#/settings/notices");
    await press(colleague, "添加电子邮箱");
    await enter(colleague, "邮箱地址", trader.mail);
    await enterPassword(colleague, trader.password);
    await shows(colleague, "已保存");

    await visit(officer, "#/settings/people");
    await officer.reload();
    await rowOf(trader).getByText("交易员").waitFor();
    await inspect(officer, "people");
    await officer.route(`${site.connector}/**`, (route) => route.abort());
    await rowOf(trader).getByRole("button", { name: "移除" }).click();
    await enter(officer, "恢复码", founder.recoveryCode);
    await shows(officer, `连接器 ${new URL(site.connector).host} 未能列出 API 密钥`);
    await officer.unrouteAll();
    await press(officer, "返回");

    const effort = await measureFromNow(officer);
    await rowOf(trader).getByRole("button", { name: "移除" }).click();
    await shows(officer, "夜间<同步>");
    await officer.locator(".banner", { hasText: "会签请求将无法完成" }).getByText("9999").waitFor();
    expect(await officer.getByText("报表").count()).toBe(0);
    await officer.locator(".confirmation").waitFor();
    await inspect(officer, "removal");
    await press(officer, "创建替换密钥");
    const replacement = await officer.locator("pre.secret").innerText();
    await sign(officer);
    await shows(officer, "该账号的设备已退出登录，通知已停止");
    await inspect(officer, "removed");
    expect(effort).toMatchObject({ clicks: 2, signatures: 1 });

    await expect.poll(() => statusOf(ending), { interval: 1000 }).not.toBe(200);
    expect([await statusOf(replacement), await statusOf(staying)]).toEqual([200, 200]);
    await mailed(trader.mail, /此地址将不再接收通知/);
    await colleague.reload();
    await colleague.getByRole("main").getByRole("link", { name: "登录" }).waitFor();
    await press(officer, "返回");
    await rowOf(founder).waitFor();
    expect(await rowOf(trader).count()).toBe(0);
  });
}
