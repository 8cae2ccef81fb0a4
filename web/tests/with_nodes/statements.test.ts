// A partner's unsettled share, and a buyer's statement after each kind of refund. Each test continues from the one before.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program } from "../../../sdk/js/tests/client/rehearsal.ts";
import { type Market, openMarket } from "../../../sdk/js/tests/connector/provider.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { downloadAfter } from "./download.ts";
import { measureFromNow } from "./effort.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import { confirm } from "./signing.ts";
import { openPage, openTask, review } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();

describe.skipIf(!program || !chromiumPath)(
  "statements (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Market;
    let browser: Browser;
    let listing: string;
    let product: string;
    let invoices = 0;
    const errors: string[] = [];

    const signIn = async (member: string, options?: PersonOptions) =>
      (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
    const call = (member: string, command: string) =>
      JSON.parse(market.cli(member, `${command} --json --quiet`));
    const byOne = (member: string, command: string): string => call(member, `submit ${command} --yes`).id;
    const sellers = "provider exchange-a";
    const steps = [
      ["provider", "delivery start # --provider-process out --consumer-process in"],
      ["provider", "delivery complete # --content policy.txt"],
      ["buyer", "acceptance accept # --score-ppm 1000000"],
    ] as const;

    /** Buys for 100.00, and takes this many steps towards acceptance. */
    function purchase(count: number): string {
      const contract = byOne("buyer", `contract buy ${listing} --purpose research`).replace(/^\w+/, "ct");
      for (const [member, step] of steps.slice(0, count)) byOne(member, step.replace("#", contract));
      return contract;
    }
    function settle(contract: string, amount: string): string {
      invoices += 1;
      market.write("invoice.txt", String(invoices));
      const signers = amount === "100.00" ? "exchange-a" : "exchange-a provider";
      return market.submit(signers, `settle ${contract} --amount ${amount} --invoice invoice.txt`);
    }
    async function inspectInChinese(member: string, address: string, text: string, name: string) {
      const page = await signIn(member, { locale: "zh-CN" });
      await page.setViewportSize({ width: 390, height: 800 });
      await openPage(page, address);
      await shows(page, text);
      expect(await barriers(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      if (screenshots) await page.screenshot({ path: join(screenshots, `${name}.png`), fullPage: true });
      await page.context().close();
    }

    beforeAll(async () => {
      market = openMarket();
      const asset = market.certify(market.submit("provider", "asset --title Trips --content policy.txt"));
      product = market.certify(
        market.submit(
          "provider",
          `product --title =Flows --kind dataset --input ${asset} --process policy.txt`,
        ),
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
      listing = market.submit(
        sellers,
        `listing list ${product} --exchange @exchange-a --agreement ${agreement} --offer policy.txt --purposes research --price 100`,
      );
      market.submit(sellers, `listing offer ${listing}`);
      byOne(
        "bank",
        "funds-in @buyer --exchange @exchange-a --amount 1000.00 --reference T-1 --value-date 2026-06-01",
      );
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(() => expect(errors).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    test("a partner sees an unsettled sale and detects its omission, and the exchange settles it without an invoice", async () => {
      purchase(3);
      const funded = purchase(0);
      market.cli("exchange-a", "clock advance --by 10d");
      const partner = await signIn("vendor-b");
      await openPage(partner, "#/income");
      await shows(partner, "not yet accepted: 2. Confirmed by a proven count: 2.");
      const row = partner.locator("tbody tr", { hasText: "=Flows" });
      expect(await row.textContent()).toMatch(/100\.00.*30\.00.*10 days ago/);
      await row.getByText("exchange-a").waitFor();
      await inspectInChinese("vendor-b", "#/income", "其中 2 份", "unsettled");

      await partner.route("**/v1/reports/unsettled?*", async (route) => {
        const response = await route.fetch();
        const json = await response.json();
        const [agreement] = json.agreements;
        agreement.contracts = agreement.contracts.filter(({ accepted }: { accepted: boolean }) => !accepted);
        await route.fulfill({ response, json });
      });
      await openPage(partner, "#/income");
      await shows(partner, "The list of unsettled sales is incomplete or altered");
      await partner.unrouteAll();

      const exchange = await signIn("exchange-a");
      await openTask(exchange, "settle");
      await shows(exchange, /settlement-note-or-\w{6}-1\.txt/);
      await review(exchange);
      await confirm(exchange);
      await exchange.context().close();
      byOne("buyer", `contract terminate ${funded}`);
      await openPage(partner, "#/income");
      await shows(partner, "Number of sales");
      expect(call("vendor-b", "statement")).toMatchObject({
        closing_minor: "3000",
        unsettled: { agreements: [] },
      });
      await partner.context().close();
    });

    test("the buyer's statement adds up after each kind of refund, on the page as on the command line", async () => {
      byOne("provider", `delivery terminate ${purchase(1)}`);
      const rejected = purchase(2);
      byOne("buyer", `acceptance reject ${rejected} --score-ppm 0 --findings policy.txt`);
      byOne("provider", `delivery terminate ${rejected}`);
      settle(purchase(3), "60.00");
      market.submit(sellers, `refund ${settle(purchase(3), "100.00")} --amount 40.00`);
      const agreed = purchase(3);
      settle(agreed, "100.00");
      market.submit(`${sellers} buyer`, `dispute agree ${agreed} --price 80.00`);
      // The partner withdraws all its income, so its 30.00 of the next refund stay owed.
      const sale = settle(purchase(3), "100.00");
      byOne("vendor-b", "payout order --exchange @exchange-a --amount 120.00 --account 4711");
      market.submit(sellers, `refund ${sale} --amount 100.00`);
      purchase(0);
      market.cli("exchange-a", "clock advance --by 25d");

      const buyer = await signIn("buyer");
      await openPage(buyer, "#/balance");
      const effort = await measureFromNow(buyer);
      await buyer.getByRole("link", { name: "Purchase statement" }).click();
      const [name, csv] = await downloadAfter(buyer, () =>
        buyer.getByRole("button", { name: "Download CSV" }).click(),
      );
      expect([name, effort.clicks, effort.fields]).toEqual(["purchases-2026-06-CNY.csv", 2, 0]);
      market.cli("buyer", "statement --purchases --exchange @exchange-a --month last -o june.csv");
      expect(csv).toBe(readFileSync(join(market.directory, "june.csv"), "utf8"));
      const rows = csv
        .split("\r\n")
        .slice(1, -2)
        .map((line) => line.split(","));
      expect(rows.map(([, kind, , , , amount, balance]) => `${kind} ${amount || balance}`)).toEqual([
        "Opening funds 0.00",
        "Deposit 1000.00",
        "Purchase -100.00",
        "Purchase -60.00",
        "Purchase -100.00",
        "Refund 40.00",
        "Purchase -100.00",
        "Refund 20.00",
        "Purchase -100.00",
        "Refund 100.00",
        "Still owed to you -30.00",
        "Total deposits 1000.00",
        "Total income 0.00",
        "Total spending -460.00",
        "Total refunds 160.00",
        "Total payouts 0.00",
        "Other changes -30.00",
        "Closing available funds 570.00",
        "Closing reserved funds 100.00",
        "Closing funds in suspense 0.00",
        "Closing receivables 30.00",
        "Closing payables 0.00",
      ]);
      expect(rows[6]?.join()).toMatch(
        `Purchase,'=Flows,provider,or-${agreed.slice(3, 9)},-100.00,680.00,sha256:`,
      );
      await inspectInChinese("buyer", "#/account/purchases", "期末应收款", "purchases");

      // The forged statement still adds up.
      await buyer.route("**/v1/reports/purchases?*", async (route) => {
        const response = await route.fetch();
        const json = await response.json();
        Object.assign(json.closing, { available_minor: "67000", reserved_minor: "0" });
        await route.fulfill({ response, json });
      });
      await openPage(buyer, "#/account/purchases");
      await shows(buyer, "Amounts are hidden");
    });

    test("the search and the title's history show a former name", async () => {
      byOne("provider", "org update --name Summit");
      const regulator = await signIn("regulator");
      await openPage(regulator, "#/find/provider");
      await shows(regulator, "Formerly provider");
      for (const query of ["tab=history", "at=2026-06-20"]) {
        await openPage(regulator, `#/title/${product}?${query}`);
        await shows(regulator, "provider (now Summit)");
      }
      await inspectInChinese("regulator", `#/title/${product}?tab=history`, "现名", "former-name");
    });
  },
);
