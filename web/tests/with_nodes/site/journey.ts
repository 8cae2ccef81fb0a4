// A company joins, buys and downloads on a phone. Its browser restarts before each mailed link.
import { setTimeout } from "node:timers/promises";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { recoverySeed } from "../../../src/identity/site/recovery_code.ts";
import { measureEffort } from "../effort.ts";
import { downloadData } from "../newcomer.ts";
import { review } from "../tasks.ts";
import { act, mailed, site } from "./deployment.ts";
import { inspect, startDevice, useDevices } from "./devices.ts";
import { placesWith, seeds } from "./secrets.ts";
import {
  type Customer,
  follow,
  joinAsBuyer,
  mailedLink,
  newCustomer,
  passwordField,
  placeOrder,
  shows,
  sign,
  signContract,
  signIn,
} from "./steps.ts";

const weChat =
  "Mozilla/5.0 (Linux; Android 14; wv) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36 MicroMessenger/8.0.56";

/** The fields include the passwords. */
async function measure(page: Page) {
  const effort = Object.assign(await measureEffort(page.context()), { passwords: 0 });
  await page.exposeFunction("countPassword", () => ++effort.passwords);
  await page.addInitScript(
    `addEventListener("input", ({ target }) => target.type === "password" && countPassword())`,
  );
  return effort;
}

export default function tests(scheme: string, locale: string): void {
  let customer: Customer;
  let order: string;
  let delivery: string;
  useDevices();

  test("a company joins and orders, and its only file is the licence", async () => {
    await act("restart", scheme);
    customer = await newCustomer();
    const page = await startDevice("phone", { locale });
    const effort = await measure(page);
    await joinAsBuyer(page, customer);
    expect.soft(effort).toEqual({ clicks: 7, fields: 12, passwords: 3, files: 1, signatures: 0 });
    await inspect(page, "home");
    await follow(page, /^(Place your first order|提交第一笔订单)$/);
    order = await placeOrder(page);
    expect.soft(effort).toEqual({ clicks: 11, fields: 12, passwords: 3, files: 1, signatures: 1 });
    expect(recoverySeed(customer.recoveryCode)).toHaveLength(scheme === "sm2" ? 33 : 32);
  });

  test("a mailed link opens the contract, which one password signs and funds", async () => {
    await act("deposit", customer.oid, "100.00");
    const request = await act("offer", order);
    const page = await startDevice("phone", { locale });
    const effort = await measure(page);
    await page.goto(await mailedLink(customer, request));
    delivery = await signContract(page, customer, customer.password);
    expect.soft(effort).toEqual({ clicks: 0, fields: 1, passwords: 1, files: 0, signatures: 1 });
    await page.locator("main a.button[href^='#/deal/']").waitFor();
  });

  test("the download needs no password, but the acceptance does", async () => {
    const page = await startDevice("phone", { locale });
    const effort = await measure(page);
    await page.goto(delivery);
    expect(await downloadData(page)).toBe(site.data);
    expect.soft(effort).toEqual({ clicks: 1, fields: 0, passwords: 0, files: 0, signatures: 0 });
    await inspect(page, "download");
    await review(page);
    await passwordField(page).waitFor();
    await page.context().close();
  });

  test("WeChat reaches the task with the address, a mailed code and the password", async () => {
    const page = await startDevice("wechat", { locale, userAgent: weChat });
    const effort = await measure(page);
    await page.goto(delivery);
    await follow(page, /^(Sign in|登录)$/);
    await signIn(page, customer);
    await shows(page, /copy the link and open it in a browser|请复制链接/);
    expect(page.url()).toBe(delivery);
    expect.soft(effort).toEqual({ clicks: 4, fields: 3, passwords: 1, files: 0, signatures: 0 });
    await review(page);
    await sign(page);
    await mailed(customer.mail, /A new device|有新设备/);
  });

  test("the search for secrets knows all four keys, and reads requests, stores and profiles", async () => {
    expect(seeds.size).toBe(4);
    // A restart compresses the earlier entries of local storage.
    const page = await startDevice("phone", { locale });
    await page.goto(site.url);
    await page.evaluate((oid) => localStorage.setItem("probe", oid), customer.oid);
    const places = () => placesWith([Buffer.from(customer.oid)]).join("\n");
    // Chromium limits how often it writes local storage to disk. A poll would give up on the idle browser.
    const profile = /^profiles\/phone\/.*Local Storage/m;
    for (const end = Date.now() + 110_000; Date.now() < end && !profile.test(places());)
      await setTimeout(5000);
    const found = places();
    for (const place of [profile, /^requests/, /^portal\//m, /^homes\/host\//m, /^log\//m])
      expect(found).toMatch(place);
  });
}
