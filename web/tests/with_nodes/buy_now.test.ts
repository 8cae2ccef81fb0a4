// Purchases under standing offers, with only connectors acting for the seller. Prints the seconds from the confirmation to
// the data. Each test continues from the one before it.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import {
  type Connector,
  type Market,
  openMarket,
  startConnector,
} from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { downloadAfter } from "./download.ts";
import { type Effort, measureFromNow } from "./effort.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import { reviewAndSign, textFile } from "./selling.ts";
import { submitOrder } from "./shopping.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { completeTask, openPage } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
const follow = (page: Page, name: string) => page.getByRole("link", { name, exact: true }).click();
const confirmation = (page: Page) => page.locator(".draft .confirmation .primary");

async function inspect(page: Page, name: string): Promise<void> {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    expect(await barriers(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    if (screenshots)
      await page.screenshot({ path: join(screenshots, `${name}-${width}.png`), fullPage: true });
  }
}

/** Confirms, and prints the time until `arrival`. */
async function timed<Result>(
  page: Page,
  name: string,
  arrival: () => Promise<Result>,
  clickCount = 1,
): Promise<Result> {
  await confirmation(page).waitFor();
  const startMs = performance.now();
  const [result] = await Promise.all([arrival(), confirmation(page).click({ clickCount })]);
  process.stdout.write(`${name}: ${((performance.now() - startMs) / 1000).toFixed(1)} s\n`);
  return result;
}

const download = (page: Page) => downloadAfter(page, async () => undefined);

describe.skipIf(!program || !chromiumPath)("buy now (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Market;
  let own: Connector;
  let host: Connector;
  let browser: Browser;
  let seller: Page;
  let buyer: Page;
  let effort: Effort;
  let file: string;
  let contract: string;
  const products = { file: "", folder: "", api: "", ports: "" };
  const errors: string[] = [];

  const signIn = async (member: string, options?: PersonOptions) =>
    (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
  const call = (member: string, command: string) =>
    JSON.parse(market.cli(member, `${command} --json --quiet`));
  const fieldsOf = (key: string) => call("exchange-a", `show ${key}`).fields;
  const dealOf = (page: Page) => new URL(page.url()).hash.replace("#/deal/", "");
  const sellers = "provider exchange-a";

  function offer(product: string, pricing: string): string {
    const terms = `--exchange @exchange-a --agreement ${market.agree(product)} --offer policy.txt --purposes research`;
    const listing = market.submit(sellers, `listing list ${product} ${terms} ${pricing}`);
    market.submit(sellers, `listing offer ${listing}`);
    return listing;
  }

  /** Lists in the browser, with one confirmation of the seller and one of the exchange. */
  async function list(product: string, fill: () => Promise<unknown>): Promise<string> {
    await openPage(seller, `#/sell/${product}`);
    await seller.getByLabel("Exchange", { exact: true }).selectOption(market.oid("exchange-a"));
    await seller.getByLabel("Text of the product page").fill("Trips by station");
    await seller.getByLabel("Exchange fee").fill("2");
    await seller.getByLabel("Permitted purposes 1", { exact: true }).selectOption("research");
    await seller.getByLabel("Terms of sale").setInputFiles(textFile("terms.txt", "Terms"));
    await fill();
    await reviewAndSign(seller);
    const exchange = await signIn("exchange-a");
    await signFromInbox(exchange);
    await exchange.close();
    const link = seller.locator("main td a[href^='#/listing/']");
    return (await link.getAttribute("href"))?.replace("#/listing/", "") ?? "";
  }

  beforeAll(async () => {
    market = openMarket("--voters", "4");
    market.write("trips.csv", "north,12\n");
    market.write("tariff.csv", "up_to,price\n,0.01\n");
    mkdirSync(join(market.directory, "days"));
    for (const day of ["monday", "tuesday"]) market.write(`days/${day}.csv`, day);
    const asset = market.certify(market.submit("provider", "asset --title Trips --content policy.txt"));
    const make = (options: string) =>
      market.certify(market.submit("provider", `product ${options} --input ${asset} --process policy.txt`));
    products.file = make("--title Flows --kind dataset");
    products.folder = make("--title Days --kind dataset --unit month");
    products.api = make("--title Weather --kind api --unit call");
    products.ports = make("--title Ports --kind dataset");
    market.cli("provider", `connector publish trips.csv --for ${products.file}`);
    const api = `[[apis]]\nfor = "${products.api}"\nurl = "https://api.example.org/"\nlogs = ["calls.log*"]\n`;
    own = await startConnector(market, "provider", api);
    host = await startConnector(market, "exchange-a", "[hosting]\nenabled = true\n");
    market.submit(
      "bank",
      "funds-in @buyer --exchange @exchange-a --amount 1000.00 --reference T-1 --value-date 2026-06-01",
    );
    browser = await startBrowser();
    seller = await signIn("provider");
    buyer = await signIn("buyer");
    effort = await measureFromNow(buyer);
  }, slowMachineMs);
  afterEach(() => expect(errors).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    await own?.stop();
    await host?.stop();
    market?.end();
  }, slowMachineMs);

  test("one checkbox adds the offer to a listing, which shows the seller's own words", async () => {
    file = await list(products.file, async () => {
      await seller.getByLabel("Price per file").fill("100");
      await seller.getByLabel("Let any member buy").check();
      await seller.getByLabel("Own unit of sale").fill("city");
      await seller.getByLabel("Business contact").fill("13800138000");
    });
    expect(fieldsOf(`listing_details/${file}`)).not.toHaveProperty("category_name");
    await openPage(buyer, `#/listing/${file}`);
    for (const text of ["/ city", "13800138000", "Not exclusive, for 365 days"]) await shows(buyer, text);
    await inspect(buyer, "listing-en");
  });

  test("one confirmation buys a file, and the download starts", async () => {
    await follow(buyer, "Buy");
    await confirmation(buyer).waitFor();
    expect((await buyer.locator("main").innerText()).match(/[\d,.]+\sCNY/g)).toHaveLength(1);
    await inspect(buyer, "review-en");
    expect(await timed(buyer, "file", () => download(buyer))).toEqual(["trips.csv", "north,12\n"]);
    expect(effort).toEqual({ clicks: 1, fields: 0, files: 0, signatures: 1 });
    contract = dealOf(buyer);
    for (const step of ["Order placed", "Contract signed", "Funded"]) await shows(buyer, step);
    await inspect(buyer, "deal-en");
  });

  test("a quantity that the offer does not sell is refused, not changed", async () => {
    await openPage(buyer, `#/listing/${file}/buy?quantity=2`);
    await shows(buyer, "This offer sells exactly 1");
    expect(await confirmation(buyer).count()).toBe(0);
    await openPage(buyer, "#/");
  });

  test("the seller settles an accepted purchase at once", async () => {
    market.submit("buyer", `acceptance accept ${contract}`);
    await completeTask(seller, "settle");
    expect(fieldsOf(contract).status).toBe("settled");
    await openPage(buyer, "#/orders");
    await openPage(buyer, "#/");
    const licences = buyer.locator(".key-figures .card", { hasText: "Active licences" });
    expect(await licences.locator(".key-value").innerText()).toBe("1");
  });

  test("without a portal, a buyer that wants a refund is sent to the seller", async () => {
    await openPage(buyer, `#/deal/${contract}/refund`);
    for (const text of ["Contact the seller directly", "Last day to open a dispute"])
      await shows(buyer, text);
  });

  test("a double click and a lost response buy once, and the file is saved without a new tab", async () => {
    await buyer.evaluate(() =>
      Object.defineProperty(navigator, "userActivation", { value: { isActive: false } }),
    );
    await buyer.evaluate(() => void Object.assign(window, { open: () => null }));
    await buyer.route(/\/v1\/records\?/, (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await openPage(buyer, `#/listing/${file}/buy`);
    expect(await timed(buyer, "file, after a lost response", () => download(buyer), 2)).toEqual([
      "trips.csv",
      "north,12\n",
    ]);
    const account = `account/avail/${market.oid("buyer")}@${market.oid("exchange-a")}/CNY`;
    expect(fieldsOf(account).balance_minor).toBe("80000");
  });

  test("a hosted subscription opens its folder, and the subscriber leaves alone", async () => {
    const mandate = "--types delivery --each 1000.00 --total 1000.00 --through 2026-12-31";
    market.submit(sellers, `delegate grant @exchange-a ${mandate} --products ${products.folder}`);
    market.cli("provider", `connector publish days --for ${products.folder} --to ${host.url}`);
    const listing = offer(products.folder, "--price 50.00");
    const page = await signIn("buyer", { locale: "zh-CN" });
    onTestFinished(() => page.close());
    await openPage(page, `#/listing/${listing}`);
    await shows(page, "非独占许可，自购买起");
    await inspect(page, "listing-zh");
    await follow(page, "购买");
    await page.getByLabel("数量").fill("13");
    await shows(page, "请输入 1 至 12 的整数");
    await page.getByLabel("数量").fill("4");
    await confirmation(page).waitFor();
    await inspect(page, "review-zh");
    await timed(page, "hosted folder", () => shows(page, "tuesday.csv"));
    const subscription = dealOf(page);
    await follow(page, "取消交易");
    await shows(page, /数据更新至|数据不再更新/);
    await confirm(page);
    expect(fieldsOf(subscription).milestones.at(-1).status).toBe("terminated");
  });

  test("a metered API shows a working key, and the same month again needs an order", async () => {
    const listing = offer(products.api, "--tariff tariff.csv");
    const choose = async () => {
      await openPage(buyer, `#/listing/${listing}/buy`);
      await buyer.getByLabel("Budget").fill("20");
    };
    await choose();
    const key = await timed(buyer, "API key", () => buyer.locator("pre.secret").first().innerText());
    const headers = { authorization: `Bearer ${key}` };
    expect((await fetch(`${own.operator}/v1/authorize?of=${products.api}`, { headers })).status).toBe(204);
    await inspect(buyer, "key-en");
    await choose();
    await follow(buyer, "Place an order instead");
    await buyer.getByRole("button", { name: "Review order" }).waitFor();
  });

  test("too little money names the shortfall, and a second key signs in the inbox", async () => {
    const deposit = (amount: string) =>
      market.submit(
        "bank",
        `funds-in @merchant --exchange @exchange-a --amount ${amount} --reference M-${amount} --value-date 2026-06-01`,
      );
    deposit("30.00");
    const page = await signIn("merchant", { keys: ["cdo"] });
    onTestFinished(() => page.close());
    await openPage(page, `#/listing/${file}/buy`);
    await shows(page, /70\.00\sCNY/);
    expect(await confirmation(page).count()).toBe(0);
    await inspect(page, "shortfall-en");
    deposit("70.00");
    await confirm(page);
    const colleague = await signIn("merchant", { keys: ["finance", "finance-2"] }); // the draft names either
    onTestFinished(() => colleague.close());
    await signFromInbox(colleague);
    await openPage(colleague, "#/orders");
    await colleague.locator("main td a[href^='#/deal/ct-']").first().waitFor();
  });

  test("a new price or offer buys nothing, and a withdrawn offer leaves the order", async () => {
    const confirmAfter = async (change: () => unknown, notice: string) => {
      await confirmation(buyer).waitFor();
      await change();
      await confirmation(buyer).click();
      await shows(buyer, notice);
    };
    await openPage(buyer, `#/listing/${file}/buy`);
    await confirmAfter(
      () => market.submit(sellers, `listing price ${file} --price 120.00`),
      "The unit price was 100.00 CNY, and is now 120.00 CNY",
    );
    await openPage(buyer, `#/listing/${file}/buy`);
    await confirmAfter(
      () => market.submit(sellers, `listing offer ${file} --acts view,download`),
      "The seller has changed its terms",
    );
    await buyer.getByText("under version 2 of the standing offer").waitFor({ state: "attached" });
    await confirmAfter(async () => {
      for (const tab of ["offer", "withdraw"]) {
        await openPage(seller, `#/listings/${file}?tab=${tab}`);
        await reviewAndSign(seller);
      }
    }, "This listing has no standing offer, so nothing was bought");
    expect(await buyer.locator("main .primary").innerText()).toBe("Order");
  });

  test("the offer that the withdrawal made void gives its drafter a task with the cause", async () => {
    await openPage(seller, "#/tasks");
    const row = seller.locator("tr", { hasText: "Create a new draft" });
    await row.getByText(/changed/).waitFor();
    await row.getByText("Let any member buy").waitFor();
    await inspect(seller, "redraft-en");
  });

  test("a price on request never looks free, and the order has the buyer's total", async () => {
    const listing = await list(products.ports, async () => {
      await seller.getByLabel("Let any member buy").check();
      await seller.getByLabel("Price on request").check();
    });
    for (const address of [
      "catalogue?price=on_request",
      `organisation/${market.oid("provider")}`,
      `listing/${listing}`,
    ]) {
      await openPage(buyer, `#/${address}`);
      await buyer.locator("main :is(strong, td)", { hasText: "Price on request" }).first().waitFor();
      expect(await buyer.locator("main").innerText()).not.toMatch(/\bfree\b|\b0\.00/i);
    }
    await follow(buyer, "Order");
    await buyer.getByLabel("Proposed total").fill("4,321");
    expect(fieldsOf((await submitOrder(buyer)).replace("#/deal/", "")).total_minor).toBe("432100");
  });

  test("a hazard stops a purchase until the buyer types its name", async () => {
    const named = "--accept-hazard short_acceptance";
    const sign = (member: string) => market.cli(member, `sign hasty.json --yes ${named}`);
    market.cli("provider", `draft listing offer ${file} --acceptance-days 1 -o hasty.json ${named}`);
    for (const member of ["provider", "exchange-a"]) sign(member);
    market.cli("provider", `submit hasty.json ${named}`);
    await openPage(buyer, `#/listing/${file}/buy`);
    await shows(buyer, "fewer than 3 days to reject");
    await inspect(buyer, "hazard");
    expect(await confirmation(buyer).count()).toBe(0);
    await buyer.getByText("Make a deliberate exception").click();
    await buyer.getByLabel("Name of the hazard").fill("short_acceptance");
    await confirmation(buyer).waitFor();
    await openPage(buyer, "#/");
  });

  test("a seller that has sold its majority cannot sell, and is led to renew its offer", async () => {
    market.submit(sellers, `listing offer ${file}`);
    const sale = `transfer ${products.file} --to @vendor-b --right O --ppm 600000 --signer @registrar`;
    market.submit("provider vendor-b registrar", sale);
    await openPage(buyer, `#/listing/${file}/buy`);
    await shows(buyer, "The standing offer does not cover this purchase");
    await openPage(seller, "#/tasks");
    await seller
      .locator("tr", { hasText: /renew the standing offer/i })
      .getByRole("link")
      .first()
      .click();
    await reviewAndSign(seller);
    const [holder, exchange] = [await signIn("vendor-b"), await signIn("exchange-a")];
    await signFromInbox(holder);
    // The exchange also has the request from before the withdrawal, with the same deadline.
    await openPage(exchange, new URL(holder.url()).hash);
    await confirm(exchange);
    await openPage(buyer, `#/listing/${file}/buy`);
    await confirmation(buyer).waitFor();
  });
});
