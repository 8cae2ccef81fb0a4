// A buyer's passwords, devices and keys after its first purchase.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { slowMachineMs } from "../../browser.ts";
import { downloadData } from "../newcomer.ts";
import { openDocument, sendButton, thread } from "../talking.ts";
import { openPage, review } from "../tasks.ts";
import { site } from "./deployment.ts";
import { inspect, startDevice, useDevices } from "./devices.ts";
import {
  type Customer,
  choosePassword,
  enter,
  enterPassword,
  enterReadyAccount,
  follow,
  joinAndBuy,
  newCustomer,
  passwordField,
  press,
  requestAccount,
  shows,
  sign,
  signIn,
  visit,
} from "./steps.ts";

/** Returns the connector's HTTP status for an API key's example command. */
async function statusOf(curl: string): Promise<string> {
  const command = `${curl.replace("--fail -OJ", "-o /dev/null")} --noproxy '*' --cacert tls/authority.pem --write-out '%{http_code}'`;
  return (await promisify(execFile)("sh", ["-c", command], { cwd: site.directory })).stdout;
}

async function openSetting(page: Page, button: string): Promise<void> {
  await openPage(page, "#/settings");
  await press(page, button);
}

export default function tests(): void {
  let customer: Customer;
  let phone: Page;
  let laptop: Page;
  let delivery: string;
  let curl: string;
  useDevices();

  async function signInLaptop(): Promise<void> {
    await visit(laptop, "#/sign-in?next=%23/settings");
    await signIn(laptop, customer);
    await shows(laptop, "当前设备");
  }

  async function expectLaptopSignedOut(): Promise<void> {
    await laptop.reload();
    await laptop.getByRole("main").getByRole("link", { name: "登录" }).waitFor();
    expect(await laptop.evaluate(() => localStorage.getItem("circula-device"))).toBeNull();
  }

  beforeAll(async () => {
    customer = await newCustomer();
    phone = await startDevice("phone");
    delivery = await joinAndBuy(phone, customer);
  }, 3 * slowMachineMs);

  test("the foot links to the site's filing", async () => {
    const link = phone.getByRole("contentinfo").getByRole("link", { name: "沪ICP备1号" });
    expect(await link.getAttribute("href")).toBe("https://beian.miit.gov.cn");
  });

  test("a payout asks for the password although the keys are unlocked", async () => {
    // A registered account would need 24 hours.
    await visit(phone, `#/new/payout%20order?order.account=${"ab".repeat(32)}`);
    await enter(phone, "金额", "10");
    await enterPassword(phone, "not the password");
    await shows(phone, "密码错误");
    await inspect(phone, "payout");
    await sign(phone, customer.password);
  });

  test("so does a new notice channel", async () => {
    await visit(phone, "#/settings/notices");
    await press(phone, "添加电子邮箱");
    await enter(phone, "邮箱地址", "finance@customer.example");
    await enterPassword(phone, customer.password);
    await shows(phone, "已保存");
  });

  test("uploaded HTML, SVG and JavaScript never run", async () => {
    const script = "localStorage.ran = 1";
    const files = [
      ["a.html", "text/html", `<script>${script}</script>`],
      ["a.svg", "image/svg+xml", `<svg xmlns="http://www.w3.org/2000/svg" onload="${script}"/>`],
      ["a.js", "text/javascript", script],
    ] as const;
    await phone.goto(delivery);
    for (const [name, mimeType, text] of files) {
      await thread(phone)
        .locator("[type=file]")
        .setInputFiles({ name, mimeType, buffer: Buffer.from(text) });
      await sendButton(thread(phone)).click();
      const [request, saved] = await Promise.all([
        phone.waitForRequest(/v1\/documents\/\w/),
        openDocument(phone, name),
      ]);
      expect(saved).toBe(text);
      // The token stands in for a public document, whose address anybody can open.
      await phone.setExtraHTTPHeaders({ Authorization: (await request.headerValue("Authorization")) ?? "" });
      await expect(phone.addScriptTag({ url: request.url() })).rejects.toThrow();
      await expect(phone.goto(request.url())).rejects.toThrow("Download is starting");
      await phone.setExtraHTTPHeaders({});
    }
    expect(await phone.evaluate(() => localStorage.getItem("ran"))).toBeNull();
  });

  test("keys lock after 10 idle minutes, and the form keeps no password", async () => {
    const tab = await phone.context().newPage();
    onTestFinished(() => tab.close());
    await visit(tab, "#/settings/keys");
    await enterPassword(tab, customer.password);
    const unlocked = tab.getByRole("cell", { name: "网站账号" }).first();
    await unlocked.waitFor();
    await tab.evaluate(() => {
      const { now } = Date;
      Date.now = () => now() + 600_000;
    });
    await tab.keyboard.press("Shift");
    await unlocked.waitFor({ state: "detached" });
    expect(await passwordField(tab).inputValue()).toBe("");
  });

  test("an API key needs the password, and survives the replacement of the system key", async () => {
    await phone.goto(delivery);
    await phone.reload();
    await phone.getByText("API 密钥和连接器").click();
    await press(phone, "创建 API 密钥");
    await enterPassword(phone, customer.password);
    curl = await phone.locator("pre", { hasText: "curl" }).innerText();
    await openSetting(phone, "更换系统密钥");
    await enterPassword(phone, customer.password);
    await enter(phone, "恢复码", customer.recoveryCode.slice(1));
    await shows(phone, "有字符遗漏或输错");
    await inspect(phone, "own-approval");
    await enter(phone, "恢复码", customer.recoveryCode.toLowerCase());
    await enterReadyAccount(phone);
    await visit(phone, "#/settings/keys");
    await phone.getByRole("row", { name: /系统.*已吊销/ }).waitFor();
    expect(await statusOf(curl)).toBe("200");
    await phone.goto(delivery);
    expect(await downloadData(phone)).toBe(site.data);
  });

  test("a removed device's open tab is signed out, although its keys are unlocked", async () => {
    laptop = await startDevice("laptop");
    await signInLaptop();
    await inspect(laptop, "settings");
    await openSetting(phone, "移除");
    await enterPassword(phone, customer.password);
    await shows(phone, "设备已移除");
    await laptop.locator(".visitor").getByRole("banner").waitFor({ timeout: 60_000 });
    await expectLaptopSignedOut();
  });

  test("a new address signs in", async () => {
    await openSetting(phone, "更换邮箱");
    customer.mail = `new.${customer.mail}`;
    await signIn(phone, customer);
    await shows(phone, "邮箱已更换");
    await signInLaptop();
  });

  test("a new password replaces the old one, and signs other devices out", async () => {
    const old = { ...customer };
    customer.password = "绿水 battery staple";
    await openSetting(phone, "修改密码");
    await choosePassword(phone, "password123456");
    await enterPassword(phone, old.password);
    await shows(phone, "容易被猜到");
    await inspect(phone, "new-password");
    await choosePassword(phone, customer.password);
    await press(phone, "保存");
    await shows(phone, "密码已修改");
    await expectLaptopSignedOut();
    await follow(laptop, "登录");
    await signIn(laptop, old);
    await shows(laptop, "密码错误");
    await enterPassword(laptop, customer.password);
    await shows(laptop, "当前设备");
  });

  test("the recovery code replaces a forgotten password, which ends API keys and other devices", async () => {
    await openSetting(phone, "修改密码");
    await follow(phone, "忘记密码");
    customer.password = "白云 purple lantern";
    await requestAccount(phone, customer);
    await shows(phone, "待审核");
    await laptop.reload();
    await shows(laptop, "当前设备");
    await enter(phone, "恢复码", customer.recoveryCode);
    await enterReadyAccount(phone);
    await expectLaptopSignedOut();
    await expect.poll(() => statusOf(curl), { interval: 1000 }).toMatch(/^40[13]$/);
    await phone.goto(delivery);
    await review(phone);
    await sign(phone, customer.password);
  });

  test("signing out forgets the device in every tab", async () => {
    const tab = await phone.context().newPage();
    await visit(tab, "#/settings");
    await shows(tab, "当前设备");
    await phone.getByRole("button", { name: "菜单" }).click();
    await phone.locator(".menu .badge").waitFor();
    await phone.getByRole("button", { name: /^退出/ }).click();
    for (const page of [phone, tab]) await page.locator(".visitor").getByRole("banner").waitFor();
    expect(await tab.evaluate(() => Object.keys(localStorage).join())).not.toMatch(/device|session/);
  });
}
