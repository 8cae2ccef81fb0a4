// The jobs of a deal, with the signatures that each organisation gives, and the actions that its pages offer.
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Market, openMarket } from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { type Effort, measureEffort } from "./effort.ts";
import { newPerson } from "./people.ts";
import { submitOrder } from "./shopping.ts";
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";
import { attach, completeTask, openPage, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)("deals (needs CIRCULA_BIN)", { timeout: slowMachineMs }, () => {
  let market: Market;
  let browser: Browser;
  let buyer: Page;
  let seller: Page;
  let exchange: Page;
  let arbitrator: Page;
  let fixed: { product: string; listing: string };
  let metered: typeof fixed;
  let contract: string;
  let deposits = 0;
  const errors: string[] = [];
  const efforts = new Map<string, Effort>();

  const fieldsOf = (id: string) => JSON.parse(market.cli("buyer", `show ${id} --json`)).fields;
  const advance = (days: number) => market.cli("exchange-a", `clock advance --by ${days}d`);
  const deposit = (amount: string) =>
    market.submit(
      "bank",
      `funds-in @buyer --exchange @exchange-a --amount ${amount} --reference T-${++deposits} --value-date 2026-06-01`,
    );
  const status = (page: Page, text: string) =>
    page.locator(".page-header .badge", { hasText: text }).waitFor();

  function list(asset: string, title: string, price: string) {
    const product = market.certify(
      market.submit(
        "provider",
        `product --title ${title} --kind dataset --input ${asset} --process policy.txt`,
      ),
    );
    const terms = `--agreement ${market.agree(product)} ${price} --purposes traffic-planning --offer policy.txt`;
    const listing = market.submit(
      "provider exchange-a",
      `listing list ${product} --exchange @exchange-a ${terms}`,
    );
    return { product, listing };
  }

  async function signIn(member: string): Promise<Page> {
    const prepare = async (context: BrowserContext) => efforts.set(member, await measureEffort(context));
    return (
      await newPerson(browser, market, member, (error) => errors.push(error), { prepare, locale: "zh-CN" })
    ).page;
  }

  /** The signatures that each organisation gives during a job. */
  async function signaturesIn(job: () => Promise<unknown>): Promise<Record<string, number>> {
    for (const effort of efforts.values())
      Object.assign(effort, { clicks: 0, fields: 0, files: 0, signatures: 0 });
    await job();
    return Object.fromEntries(
      [...efforts].flatMap(([member, { signatures }]) => (signatures ? [[member, signatures]] : [])),
    );
  }

  async function order(listing: string, fill?: () => Promise<unknown>): Promise<string> {
    await openPage(buyer, `#/listing/${listing}`);
    await buyer.getByRole("link", { name: "订购", exact: true }).first().click();
    await fill?.();
    return (await submitOrder(buyer)).replace("#/deal/", "");
  }

  function deliver(id: string): void {
    market.submit("provider", `delivery start ${id} --provider-process a --consumer-process b`);
    market.submit("provider", `delivery complete ${id} --content policy.txt`);
  }

  beforeAll(async () => {
    market = openMarket();
    browser = await startBrowser();
    const asset = market.certify(market.submit("provider", "asset --title Roads --content policy.txt"));
    fixed = list(asset, "Congestion", "--price 100.00");
    market.write("tariff.csv", "up_to,price\n5000000,0.0001\n");
    metered = list(asset, "Forecasts", "--tariff tariff.csv");
    buyer = await signIn("buyer");
    seller = await signIn("provider");
    exchange = await signIn("exchange-a");
    arbitrator = await signIn("arbitrator");
  }, slowMachineMs);
  afterAll(async () => {
    await browser?.close();
    market?.end();
    expect(errors).toEqual([]);
  }, slowMachineMs);

  test.each(["buyer", "exchange"])("two signatures fund an order, if the %s signs last", async (last) => {
    deposit("100.00");
    const signatures = await signaturesIn(async () => {
      const id = await order(fixed.listing);
      await completeTask(seller, "answer_order");
      if (last === "buyer") await signFromInbox(exchange);
      await openFromInbox(buyer);
      await buyer.getByRole("checkbox", { name: /^签署时一并付款/, checked: true }).waitFor();
      await confirm(buyer);
      if (last === "exchange") await signFromInbox(exchange);
      contract = fieldsOf(id).contract;
    });
    expect(fieldsOf(contract).status).toBe("funded");
    expect(signatures).toEqual({ buyer: 2, provider: 1, "exchange-a": 1 });
  });

  test("a disputed delivery is rejected with the same signature, and reads In dispute", async () => {
    deliver(contract);
    const signatures = await signaturesIn(async () => {
      await openPage(buyer, `#/deal/${contract}`);
      await buyer.getByRole("link", { name: "提起争议" }).click();
      await buyer.getByRole("combobox", { name: /^理由/ }).selectOption("delivery");
      await buyer.getByLabel(/^主张应付金额/).fill("0");
      await attach(buyer, "complaint.txt");
      await buyer.getByRole("checkbox", { name: /^同时拒收/, checked: true }).waitFor();
      expect(await barriers(buyer)).toEqual([]);
      await review(buyer);
      await confirm(buyer);
      await status(buyer, "争议中");
      expect(fieldsOf(contract).milestones).toMatchObject([{ rejected: true }]);
      for (const address of ["#/", "#/orders?tab=purchases&only=current"]) {
        await openPage(buyer, address);
        await buyer.locator("main .badge", { hasText: "争议中" }).first().waitFor();
      }
      await completeTask(seller, "reply_dispute", (page) => attach(page, "reply.txt"));
      await completeTask(arbitrator, "rule_dispute", async (page) => {
        await page.locator("main form input[inputmode=decimal]").fill("0");
        await attach(page, "award.txt");
      });
    });
    expect(signatures).toEqual({ buyer: 1, provider: 1, arbitrator: 1 });
  });

  test("a contract is signed although the buyer has since spent the money for its hold", async () => {
    const id = await order(fixed.listing);
    await completeTask(seller, "answer_order");
    await signFromInbox(buyer);
    market.submit("buyer", "payout order --exchange @exchange-a --amount 100.00 --account 4711");
    await signFromInbox(exchange);
    expect(fieldsOf(fieldsOf(id).contract).status).toBe("signed");
    deposit("100.00");
    await signFromInbox(exchange);
    expect(fieldsOf(fieldsOf(id).contract).status).toBe("funded");
  });

  test("a metered month is funded ahead, counted and settled", async () => {
    deposit("600.00");
    const id = await order(metered.listing, () => buyer.getByLabel(/^预算/).fill("600"));
    await completeTask(seller, "answer_order", (page) => page.getByLabel("月数").fill("2"));
    await signFromInbox(exchange);
    await signFromInbox(buyer);
    const deal = fieldsOf(id).contract;
    expect(fieldsOf(deal).milestones).toMatchObject([{ status: "funded" }, { status: "signed" }]);
    const count = (calls: string) => async (page: Page) => {
      await page.getByText("卖方最近上报 2,210,400 次").waitFor();
      await page.getByLabel("调用量", { exact: true }).fill(calls);
      await attach(page, "calls.log");
    };
    const signatures = await signaturesIn(async () => {
      await completeTask(seller, "start_metering");
      market.submit("provider", `usage count ${deal} --units 2210400`);
      advance(22);
      await openPage(buyer, `#/deal/${deal}`);
      await buyer.locator(".banner", { hasText: /预留款项（2026年7月）.*期限为2026年6月30日/ }).waitFor();
      await completeTask(buyer, "hold", undefined, "2026年6月30日");
      advance(8);
      await completeTask(seller, "final_count", count("221.04万"));
      await completeTask(buyer, "confirm_count", count("2，210，400 次"));
      await completeTask(exchange, "settle");
    });
    expect(fieldsOf(deal).milestones[0]).toMatchObject({ settled_minor: "22104" });
    expect(signatures).toEqual({ buyer: 2, provider: 2, "exchange-a": 1 });
  });

  /** Requires exactly these actions on a page, and follows each to a review that the dry run accepts. */
  async function offers(page: Page, address: string, ...expected: string[]): Promise<void> {
    await openPage(page, address);
    await page.locator(".proof-matches").waitFor();
    const links = page.locator("main a:is([href^='#/tasks/'], [href^='#/new/'], [href^='#/deal/'])");
    const found = async () => [
      ...new Set(await links.evaluateAll((all) => all.map((a) => (a as HTMLAnchorElement).hash))),
    ];
    // refunds.test.ts opens these dialogs, which explain a refusal themselves.
    const isDialog = (href: string) => /^#\/deal\/ct-\w+\/(cancel|refund)/.test(href);
    const actionOf = (href: string) =>
      isDialog(href)
        ? undefined
        : /^#\/new\/\w+%20(\w+)|^#\/\w+\/[\w-]+\/(\w+)/.exec(href)?.slice(1).join("");
    await expect
      .poll(async () => (await found()).flatMap((href) => actionOf(href) ?? []).sort(), { timeout: waitMs })
      .toEqual(expected.sort());
    for (const href of (await found()).filter(actionOf)) {
      await openPage(page, href);
      const form = page.locator("main form").first();
      await form.waitFor();
      for (const file of await form.locator("input[type=file]").all())
        await file.setInputFiles({ name: "file.txt", mimeType: "text/plain", buffer: Buffer.from(href) });
      if (["open", "agree", "rule", "rule_dispute"].includes(actionOf(href) ?? ""))
        await form.locator("input[inputmode=decimal]").fill("0");
      if (actionOf(href) === "open")
        await form.getByRole("combobox", { name: /^理由/ }).selectOption("other");
      await review(page);
      await page.locator(".draft :is(.confirmation, .refusal, .problem)").first().waitFor();
      expect(await page.locator(".draft :is(.refusal, .problem)").allInnerTexts(), href).toEqual([]);
    }
  }

  test("in each state, a deal's page offers only actions that the dry run accepts", async () => {
    const place = (day: string) =>
      market.submit(
        "buyer",
        `order place ${fixed.listing} --quantity 10 --through ${day} --purpose traffic-planning`,
      );
    const [lapsed, id] = [place("2026-07-01"), place("2026-07-31")];
    const deal = `#/deal/${id}`;
    await offers(buyer, deal, "cancel");
    await offers(seller, deal, "answer_order");
    market.cli("exchange-a", "clock advance --to 2026-07-02T09:00:00+08:00");
    await offers(buyer, `#/deal/${lapsed}`);
    await status(buyer, "已失效");

    market.submit("provider", `order accept ${id}`);
    const terms = "--acts download --through 2026-12-31 --instalment 1000.00@2026-07-31 --acceptance-days 5";
    const signed = market.submit(
      "provider buyer exchange-a",
      `contract sign ${id} ${terms} --forum @arbitrator --text policy.txt`,
    );
    await offers(buyer, deal);
    await buyer.getByText(/余额不足，还差/).waitFor();
    deposit("1100.00");
    await offers(buyer, deal, "hold");
    market.submit("buyer", `hold place ${signed} --through 2026-12-31`);
    await offers(seller, deal, "deliver", "open");

    const freeze = (target: string) =>
      market.submit("regulator", `freeze ${target} --reason inquiry --document policy.txt`);
    const freezes = [freeze(fixed.product), freeze("@buyer")];
    await offers(seller, deal, "open");
    await offers(buyer, "#/balance");
    expect(await buyer.locator(".page-header a[href='#/payout']").count()).toBe(0);
    for (const one of freezes) market.submit("regulator", `unfreeze ${one} --reason closed`);

    deliver(signed);
    await offers(buyer, deal, "accept", "open");
    const dispute = market.submit(
      "buyer",
      `dispute open ${signed} --ground quality --price 10.00 --evidence policy.txt`,
    );
    await offers(buyer, deal, "accept", "withdraw", "agree", "reply");
    await openPage(buyer, deal);
    await buyer.locator(".banner", { hasText: "尚未拒收" }).getByRole("link", { name: "拒收" }).click();
    await buyer.getByRole("radio", { name: "拒收", checked: true }).waitFor();
    await openPage(buyer, "#/tasks");
    await buyer.locator("tr", { hasText: /验收或拒收\s*争议中/ }).waitFor();

    advance(12);
    await offers(exchange, deal);
    await status(exchange, "争议中");
    await offers(arbitrator, `#/deal/${signed}`, "rule", "rule_dispute");
    market.submit("arbitrator", `dispute rule ${dispute} --price 500.00 --document policy.txt`);
    await offers(exchange, deal, "settle");
    market.submit("exchange-a", `settle ${signed} --amount 500.00 --invoice split.json`);
    await offers(buyer, deal);
    await status(buyer, "已结算");
  });
});
