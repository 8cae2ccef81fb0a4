// Cancelling, requesting a refund, and refunding in each state of a milestone. A partner gets 30% of every sale.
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
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";
import { openPage } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const shows = (page: Page, text: string | RegExp) => page.locator("main").getByText(text).first().waitFor();
const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).click();
const fact = (page: Page, term: string) =>
  page
    .locator("main .facts > div", { has: page.getByText(term, { exact: true }) })
    .locator("dd")
    .first()
    .innerText();

async function inspect(page: Page, name: string): Promise<void> {
  expect(await barriers(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  if (screenshots) await page.screenshot({ path: join(screenshots, `${name}.png`), fullPage: true });
}

describe.skipIf(!program || !chromiumPath)("refunds (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Market;
  let connector: Connector;
  let portal: TestPortal;
  let browser: Browser;
  let seller: Page;
  let buyer: Page;
  let exchange: Page;
  let api: string;
  const listings = { file: "", api: "" };
  const efforts = new Map<Page, Effort>();
  const errors: string[] = [];

  const call = (member: string, command: string) =>
    JSON.parse(market.cli(member, `${command} --json --quiet`));
  const show = (key: string) => call("exchange-a", `show ${key}`);
  const advance = (duration: string) => market.cli("exchange-a", `clock advance --by ${duration}`);

  function balance(member: string, kind = "avail"): number {
    const key = `account/${kind}/${market.oid(member)}@${market.oid("exchange-a")}/CNY`;
    return Number(show(key).fields.balance_minor) / 100;
  }

  /** Counts the clicks of a job, including its signature and any file. */
  async function clicks(page: Page, job: () => Promise<unknown>): Promise<number> {
    const total = ({ clicks = 0, signatures = 0, files = 0 }: Partial<Effort> = {}) =>
      clicks + signatures + files;
    const before = total(efforts.get(page));
    await job();
    return total(efforts.get(page)) - before;
  }

  const states = ["funded", "delivering", "delivered", "accepted", "settled"] as const;

  /** A purchase of 1,000.00. */
  function purchase(state: (typeof states)[number]): string {
    const id = market.submit("buyer", `contract buy ${listings.file} --purpose research`);
    const steps = [
      ["provider", `delivery start ${id} --provider-process out --consumer-process in`],
      ["provider", `delivery complete ${id} --content policy.txt`],
      ["buyer", `acceptance accept ${id}`],
      ["provider", `settle ${id} --amount 1000.00 --invoice policy.txt`],
    ] as const;
    for (const [member, line] of steps.slice(0, states.indexOf(state))) market.submit(member, line);
    return id;
  }

  async function request(id: string, amount: string, reason: string): Promise<void> {
    await openPage(buyer, "#/purchases");
    const count = await clicks(buyer, async () => {
      await buyer.locator(`a[href='#/deal/${id}/refund']`).click();
      await buyer.getByLabel("理由").fill(reason);
      await buyer.getByLabel("金额").fill(amount);
      await inspect(buyer, "request");
      await buyer.getByRole("button", { name: "提交申请" }).click();
      await shows(buyer, "待卖方处理");
    });
    expect(count).toBe(2);
  }

  async function openRequest(): Promise<void> {
    await openPage(seller, "#/tasks");
    await follow(seller, "处理退款申请");
  }

  async function openRefund(id: string): Promise<void> {
    await openPage(seller, `#/deal/${id}`);
    await follow(seller, "退款");
  }

  /** Both parties' pages report the money, and their lists have the net price. */
  async function expectRefunded(id: string, notice: string, net: string): Promise<void> {
    for (const page of [buyer, seller]) {
      await openPage(page, `#/deal/${id}`);
      await shows(page, notice);
      await openPage(page, "#/orders");
      const row = page.locator("tr", { has: page.locator(`a[href='#/deal/${id}']`) });
      expect(await row.locator("td").last().textContent()).toMatch(new RegExp(`^${net}`));
    }
  }

  beforeAll(async () => {
    market = openMarket();
    portal = await startPortal(market);
    const asset = market.certify(market.submit("provider", "asset --title Trips --content policy.txt"));
    const list = (options: string, price: string) => {
      const product = market.certify(
        market.submit("provider", `product ${options} --input ${asset} --process policy.txt`),
      );
      const payees = [
        { party: "@provider", share_ppm: 700_000 },
        { party: "@vendor-b", share_ppm: 300_000 },
      ];
      const terms = { rounding: "largest_remainder", steps: [{ split: { payees } }] };
      market.write(
        "split.json",
        JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
      );
      const agreement = market.submit("provider vendor-b", "agreement split.json");
      const offer = `--exchange @exchange-a --agreement ${agreement} --offer policy.txt --purposes research`;
      const listing = market.submit(
        "provider exchange-a",
        `listing list ${product} ${offer} --price ${price}`,
      );
      market.submit("provider exchange-a", `listing offer ${listing}`);
      return { product, listing };
    };
    listings.file = list("--title Flows --kind dataset", "1000.00").listing;
    ({ product: api, listing: listings.api } = list("--title Weather --kind api --unit month", "500.00"));
    connector = await startConnector(
      market,
      "provider",
      `[[apis]]\nfor = "${api}"\nurl = "https://api.example.org/"\n`,
    );
    market.submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 20000.00 --reference T-1 --value-date 2026-06-01",
    );
    browser = await startBrowser();
    const signIn = async (member: string) => {
      const { page } = await newPerson(browser, market, member, (error) => errors.push(error), {
        locale: "zh-CN",
        keys: ["cdo", "finance", "finance-2", "officer"],
      });
      await page.setViewportSize({ width: 390, height: 800 });
      efforts.set(page, await measureFromNow(page));
      return page;
    };
    [seller, buyer, exchange] = [await signIn("provider"), await signIn("buyer"), await signIn("exchange-a")];
  }, slowMachineMs);
  afterEach(() => expect(errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await connector?.stop();
    await portal?.stop();
    market?.end();
  }, slowMachineMs);

  test.each(["funded", "delivering"] as const)("the seller alone refunds a %s purchase", async (state) => {
    const before = balance("buyer");
    const id = purchase(state);
    const count = await clicks(seller, async () => {
      await openRefund(id);
      expect([await fact(seller, "其他签署方"), await fact(seller, "数据访问")]).toEqual(["无", "立即终止"]);
      await confirm(seller);
    });
    expect(count).toBe(2);
    expect(balance("buyer")).toBe(before);
    await expectRefunded(id, "1,000.00元 已退回买方余额", "0.00");
  });

  test("neither side is offered the generated forms that the dialogs replace", async () => {
    const id = purchase("delivering");
    for (const page of [buyer, seller]) {
      await openPage(page, `#/deal/${id}`);
      await page.getByRole("button", { name: "更多操作" }).click();
      await page.locator("[popover] > p").first().waitFor();
      const links = await page
        .locator("main a")
        .evaluateAll((all) => all.map((link) => link.getAttribute("href")));
      expect(links.join(" ")).not.toMatch(/#\/new\/\S*(terminate|agree|settle)/);
      await page.keyboard.press("Escape");
    }
  });

  test("a request shows the deadlines, waits visibly, and can be declined", async () => {
    const id = purchase("delivered");
    await openPage(buyer, `#/deal/${id}/refund`);
    expect(await fact(buyer, "拒收截止日")).toContain("2026年6月6日");
    expect(await fact(buyer, "争议截止日")).toContain("2026年7月6日");
    await buyer.getByLabel("金额").fill("1000.01");
    await buyer.getByRole("button", { name: "提交申请" }).click();
    for (const fault of ["不超过 1,000.00", "请填写理由"]) await shows(buyer, new RegExp(fault));
    await request(id, "100", "<b>缺少三天</b>");
    await openPage(buyer, "#/tasks?view=waiting");
    await shows(buyer, "处理退款申请");
    await openRequest();
    await shows(seller, "<b>缺少三天</b>");
    await seller.getByRole("button", { name: "拒绝申请" }).click();
    await seller.getByLabel("理由").fill("数据完整");
    await seller.getByRole("button", { name: "拒绝申请" }).click();
    await shows(seller, "卖方已拒绝退款");
    await openPage(buyer, `#/deal/${id}`);
    await buyer.locator(".banner", { hasText: "数据完整" }).waitFor();
  });

  test("a delivered purchase is refunded in full by the seller and the buyer", async () => {
    const before = balance("buyer");
    const id = purchase("delivered");
    await request(id, "1000", "文件无法打开");
    const count = await clicks(seller, async () => {
      await openRequest();
      expect(await fact(seller, "其他签署方")).toBe("buyer");
      await inspect(seller, "refund-whole");
      await confirm(seller);
    });
    expect(count).toBe(2);
    await shows(seller, "退款或取消正在等待签署");
    await inspect(seller, "pending");
    await openPage(seller, `#/deal/${id}/refund`);
    await shows(seller, "退款或取消正在等待签署");
    expect(await seller.getByLabel("金额").count()).toBe(0);
    await openFromInbox(buyer, "待签署");
    await shows(buyer, "预留的款项全额退回买方");
    expect(await buyer.locator("main").innerText()).not.toContain("重新交付");
    await inspect(buyer, "cosign");
    await confirm(buyer);
    expect(balance("buyer")).toBe(before);
    await expectRefunded(id, "1,000.00元 已退回买方余额", "0.00");
  });

  test("an accepted purchase is settled for less", async () => {
    const before = balance("buyer");
    const id = purchase("accepted");
    await request(id, "400", "延迟");
    const count = await clicks(seller, async () => {
      await openRequest();
      await seller.getByLabel("发票").setInputFiles(join(market.directory, "policy.txt"));
      expect([await fact(seller, "其他签署方"), await fact(seller, "退款后价款")]).toEqual([
        "exchange-a",
        "600.00元",
      ]);
      await inspect(seller, "refund-part");
      await confirm(seller);
    });
    expect(count).toBe(3);
    await signFromInbox(exchange);
    expect([balance("buyer") - before, balance("provider"), balance("vendor-b")]).toEqual([-600, 420, 180]);
    await expectRefunded(id, "400.00元 已退回买方余额", "600.00");
  });

  test("a settled purchase is refunded after the partner has withdrawn its share", async () => {
    const id = purchase("settled");
    const before = balance("buyer");
    market.submit("vendor-b", "payout order --exchange @exchange-a --amount 480.00 --account ICBC");
    await request(id, "400", "重复购买");
    await openRequest();
    expect([await fact(seller, "数据访问"), await fact(seller, "其他签署方")]).toEqual([
      "继续有效",
      "exchange-a",
    ]);
    expect(await fact(seller, "仍欠买方")).toContain("出金");
    await confirm(seller);
    await openPage(buyer, `#/deal/${id}`);
    await shows(buyer, "卖方已同意退款 400.00");
    await signFromInbox(exchange);
    expect([balance("buyer") - before, balance("buyer", "due"), balance("vendor-b", "claw")]).toEqual([
      280, 120, 120,
    ]);
    await expectRefunded(id, "已向买方退款 400.00", "600.00");
    await openPage(buyer, `#/deal/${id}`);
    await shows(buyer, "仍欠您 120.00");
    await inspect(buyer, "refunded");
    await openPage(buyer, "#/purchases");
    await buyer
      .locator("article", { has: buyer.locator(`a[href='#/deal/${id}']`) })
      .getByText("600.00元")
      .waitFor();
  });

  test("all three sign a refund that ends access", async () => {
    const before = balance("buyer");
    const id = purchase("accepted");
    const count = await clicks(seller, async () => {
      await openRefund(id);
      await seller.getByLabel("同时终止买方对数据的访问").check();
      await shows(seller, "立即终止");
      expect(await fact(seller, "其他签署方")).toMatch(/buyer.*exchange-a|exchange-a.*buyer/);
      await confirm(seller);
    });
    expect(count).toBe(2); // and the checkbox
    for (const page of [buyer, exchange]) await signFromInbox(page);
    expect([balance("buyer"), show(`licence/lc${id.slice(2)}`).standing]).toEqual([before, "terminated"]);
    await expectRefunded(id, "1,000.00元 已退回买方余额", "0.00");
  });

  test("cancelling on day 10 returns one month's price, and the API answers through month 1", async () => {
    const id = market.submit("buyer", `contract buy ${listings.api} --purpose research --quantity 2`);
    await expect.poll(() => show(id).fields.milestones[0].status).toBe("delivered");
    const [key] = /^eyJ\S+/m.exec(market.cli("buyer", `token ${id}`)) ?? [];
    const status = async () => {
      const headers = { authorization: `Bearer ${key}` };
      return (await fetch(`${connector.operator}/v1/authorize?of=${api}`, { headers })).status;
    };
    advance("10d");
    const before = balance("buyer");
    await openPage(buyer, "#/purchases");
    const count = await clicks(buyer, async () => {
      await follow(buyer, "取消交易");
      expect([await fact(buyer, "退回买方"), await fact(buyer, "数据访问")]).toEqual([
        "500.00元",
        "接口可调用至2026年7月1日",
      ]);
      await inspect(buyer, "cancel");
      await confirm(buyer);
    });
    expect([count, balance("buyer") - before]).toEqual([2, 500]);
    await expectRefunded(id, "500.00元 已退回买方余额", "500.00");
    advance("20d");
    expect(await status()).toBe(204);
    advance("1d");
    await expect.poll(status).toBe(403);
  });
});
