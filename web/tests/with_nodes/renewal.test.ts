// A buyer renews a folder and an API from its To do list, on a narrow screen and in Chinese.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import {
  type Connector,
  type Market,
  openMarket,
  startConnector,
} from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { type Effort, measureFromNow } from "./effort.ts";
import { newPerson } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { confirm } from "./signing.ts";
import { openPage } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

describe.skipIf(!program || !chromiumPath)("renewal (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Market;
  let connector: Connector;
  let portal: TestPortal;
  let browser: Browser;
  let page: Page;
  let effort: Effort;
  const contracts = { Days: "", Weather: "" };
  const errors: string[] = [];

  const call = (member: string, command: string) =>
    JSON.parse(market.cli(member, `${command} --json --quiet`));
  const advance = (day: string) => market.cli("exchange-a", `clock advance --to ${day}T09:00:00+08:00`);
  const card = (title: string) => page.locator("article", { hasText: title });
  const reminders = () => page.locator("main td a[href*='renew=']");

  async function inspect(name: string): Promise<void> {
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    if (screenshots) await page.screenshot({ path: join(screenshots, `${name}.png`), fullPage: true });
  }

  beforeAll(async () => {
    market = openMarket();
    portal = await startPortal(market);
    advance("2026-06-09");
    mkdirSync(join(market.directory, "days"));
    market.write("days/monday.csv", "monday");
    const asset = market.certify(market.submit("provider", "asset --title Trips --content policy.txt"));
    const sell = (options: string) => {
      const making = `product ${options} --unit month --input ${asset} --process policy.txt`;
      const product = market.certify(market.submit("provider", making));
      const terms = `--exchange @exchange-a --agreement ${market.agree(product)} --offer policy.txt --price 50.00`;
      const listing = market.submit("provider exchange-a", `listing list ${product} ${terms}`);
      market.submit("provider exchange-a", `listing offer ${listing}`);
      return { product, listing };
    };
    const sales = { Days: sell("--title Days --kind dataset"), Weather: sell("--title Weather --kind api") };
    market.cli("provider", `connector publish days --for ${sales.Days.product}`);
    const api = `[[apis]]\nfor = "${sales.Weather.product}"\nurl = "https://api.example.org/"\n`;
    connector = await startConnector(market, "provider", api);
    market.submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 1000.00 --reference T-1 --value-date 2026-06-01",
    );
    for (const [title, months] of [
      ["Days", 3],
      ["Weather", 2],
    ] as const)
      contracts[title] = call(
        "buyer",
        `buy ${sales[title].listing} --purpose research --months ${months} --yes`,
      ).contract;
    browser = await startBrowser();
    ({ page } = await newPerson(browser, market, "buyer", (error) => errors.push(error), {
      locale: "zh-CN",
    }));
    await page.setViewportSize({ width: 390, height: 800 });
    effort = await measureFromNow(page);
  }, slowMachineMs);
  afterEach(() => expect(errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await connector?.stop();
    await portal?.stop();
    market?.end();
  }, slowMachineMs);

  test("a subscription shows until when it is paid, and from when it can be renewed", async () => {
    await openPage(page, "#/purchases");
    for (const title of Object.keys(contracts)) {
      await card(title).getByText("2026年7月11日起可续订").waitFor();
      await card(title).getByText("2026年8月9日", { exact: true }).waitFor();
    }
    await inspect("purchases-early");
  });

  test("two clicks from To do add the same months again, and the lists show one subscription", async () => {
    advance("2026-07-10");
    await expect
      .poll(() => call("buyer", `show ${contracts.Weather}`).fields.milestones[1].status)
      .toBe("delivered");
    advance("2026-07-31");
    await openPage(page, "#/tasks");
    await expect.poll(() => reminders().count()).toBe(2);
    await inspect("renewal-tasks");
    await page.locator(`main td a[href$='${contracts.Days}']`).first().click();
    await page.getByText("本次续订自2026年8月9日之后起算").waitFor();
    await page.getByText("2026年11月9日", { exact: true }).waitFor();
    await inspect("renewal-review");
    await confirm(page);
    await card("Days").getByText("2026年11月9日", { exact: true }).waitFor();
    expect(effort).toEqual({ clicks: 1, fields: 0, files: 0, signatures: 1 });
    expect(await card("Days").count()).toBe(1);
    await card("Days").getByText("300.00").waitFor();
    await inspect("purchases-renewed");

    await openPage(page, "#/orders");
    await expect.poll(() => page.locator("main tr", { hasText: "2026年11月9日" }).count()).toBe(2);
    await inspect("renewal-orders");
  });

  test("the reminder can be dismissed, and the subscription can still be renewed", async () => {
    await openPage(page, "#/tasks");
    await expect.poll(() => reminders().count()).toBe(1);
    await reminders().click();
    await page.getByRole("button", { name: "不再续订，停止提醒" }).click();
    await page.locator("main .key-value").first().waitFor();
    await expect.poll(() => reminders().count()).toBe(0);

    await openPage(page, "#/purchases");
    await card("Weather").getByRole("link", { name: "续订", exact: true }).click();
    await page.getByText("2026年10月9日", { exact: true }).waitFor();
  });

  test("an API whose months have ended is a past purchase", async () => {
    advance("2026-08-10");
    await openPage(page, "#/purchases?tab=ended");
    await card("Weather").getByText("2026年8月9日（已到期）").waitFor();
    await card("Weather").getByRole("link", { name: "重新订阅" }).waitFor();
  });
});
