// A metered deal in the web UI, from the tariff to the vendor's view of the calls.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { reviewAndSign, textFile } from "./selling.ts";
import { submitOrder } from "./shopping.ts";
import { confirm } from "./signing.ts";
import { attach, completeTask, openPage, openTask, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)(
  "metered use (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let seller: Page;
    let buyer: Page;
    let product: string;
    let listing: string;
    let contract: string;
    const errors: string[] = [];
    const signIn = async (member: string) =>
      (await newPerson(browser, market, member, (error) => errors.push(error))).page;
    const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
    // The signing summary on stderr precedes the JSON.
    const json = (member: string, line: string) =>
      JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "");
    const hasTask = (member: string, action: string) =>
      expect.poll(() => run(member, "tasks --json"), { timeout: waitMs }).toContain(`"${action}"`);
    const row = (page: Page, text: RegExp) => page.locator("tr", { hasText: text }).waitFor();

    /** Signs the draft in the members' inboxes, and returns the id of the object that it creates. */
    async function approve(first: string, ...others: string[]): Promise<string> {
      await hasTask(first, "sign_draft");
      const [id] = /ap-\w{26}/.exec(run(first, "tasks --json")) ?? [];
      return [first, ...others].map((member) => json(member, `approval give ${id} --yes`).id).at(-1);
    }

    function certified(line: string): string {
      const { id } = json("provider", line);
      run("registrar", `submit certify notice ${id}`);
      run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @provider=1000000 --yes`);
      return id;
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-03-02T09:00:00+08:00");
      browser = await startBrowser();
      const asset = certified("submit asset --title Stations --content policy.txt");
      product = certified(`submit product --title Weather --kind api --input ${asset} --process policy.txt`);
      const payees = [
        { party: "@provider", share_ppm: 700_000 },
        { party: "@vendor-b", share_ppm: 300_000 },
      ];
      const terms = { rounding: "largest_remainder", steps: [{ split: { payees } }] };
      writeFileSync(
        join(market.directory, "split.json"),
        JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
      );
      run("provider", "draft agreement split.json -o draft.json");
      run("vendor-b", `approval give ${json("provider", "approval ask draft.json --yes").id} --yes`);
      run(
        "bank",
        "submit funds-in @buyer --exchange @exchange-a --amount 2500.00 --reference T-1 --value-date 2026-03-02 --yes",
      );
      seller = await signIn("provider");
      buyer = await signIn("buyer");
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(errors).toEqual([]);
    }, slowMachineMs);

    test("a seller lists with a tariff, and corrects it", async () => {
      await openPage(seller, `#/sell/${product}`);
      await seller.getByLabel("Charge per call").check();
      await seller.getByLabel("Exchange", { exact: true }).selectOption(market.oid("exchange-a"));
      const tiers = [
        ["50,000", "0"],
        ["1000000", "0.0007"],
        ["", "0.005"],
      ] as const;
      for (const [at, [upTo, price]] of tiers.entries()) {
        if (at > 0) await seller.getByRole("button", { name: /^Add.*tier/i }).click();
        await seller.getByLabel("Up to (calls per month)").nth(at).fill(upTo);
        await seller.getByLabel("Price per call").nth(at).fill(price);
      }
      await seller.getByLabel("Text of the product page").fill("Hourly forecasts");
      await attach(seller, "offer.txt");
      await reviewAndSign(seller);
      listing = await approve("exchange-a");

      await openPage(seller, `#/listings/${listing}?tab=price`);
      await seller.getByLabel("Price per call").nth(2).fill("0.0005");
      await review(seller);
      await seller.getByLabel("I have checked the unusual values").check();
      await confirm(seller);
      await approve("exchange-a");
    });

    test("a buyer orders with a budget, which the contract divides among its months", async () => {
      await openPage(buyer, `#/listing/${listing}`);
      await row(buyer, /1,000,001 or more\s*0\.0005/);
      await buyer.locator(".proof-matches").waitFor();
      await buyer.getByRole("link", { name: "Order", exact: true }).click();
      await buyer.getByRole("button", { name: "Review order" }).click();
      await buyer.getByText("Enter an amount").first().waitFor();
      await buyer.getByLabel("Purpose").selectOption("logistics");
      await buyer.getByLabel("Budget").fill("2,999.99");
      await buyer.getByText("5,669,980").waitFor();
      run("provider", `submit order accept ${(await submitOrder(buyer)).split("/").at(-1)} --yes`);

      await hasTask("provider", "sign_contract");
      await completeTask(seller, "sign_contract", async (page) => {
        await page.getByLabel("Number of months").fill("2");
        await attach(page, "contract.txt");
      });
      contract = await approve("buyer", "exchange-a");
      expect(json("buyer", `show ${contract}`).fields.milestones).toMatchObject([
        { amount_minor: "150000", due: "2026-03-31T23:59:59+08:00" },
        { amount_minor: "149999", due: "2026-04-30T23:59:59+08:00" },
      ]);
    });

    test("an amendment changes a month's budget", async () => {
      await openPage(seller, `#/new/contract amend?amend.contract=${contract}`);
      await seller
        .getByLabel(/^Amount/)
        .nth(1)
        .fill("1000");
      await seller.locator("[type=date]").nth(1).fill("2026-04-10");
      await reviewAndSign(seller);
      await approve("buyer", "exchange-a");
      expect(json("buyer", `show ${contract}`).fields.total_minor).toBe("250000");
    });

    test("both sides count, and the exchange settles the bill", async () => {
      run("buyer", `submit hold place ${contract} --through 2026-06-30 --yes`);
      await hasTask("provider", "start_metering");
      await completeTask(seller, "start_metering");
      run("provider", `submit usage count ${contract} --units 1000000 --yes`);
      await openPage(buyer, `#/deal/${contract}`);
      await row(buyer, /March\s2026.*1,000,000.*665\.00.*835\.00\s*1,670,000 calls/);
      await buyer.getByText("1,000,000 of 2,670,000, as last recorded").waitFor();
      await buyer.locator(".proof-matches").waitFor();

      run("exchange-a", "clock advance --by 30d");
      const count = (calls: string) => async (page: Page) => {
        await page.getByLabel("Calls", { exact: true }).fill(calls);
        await attach(page, `${calls}.log`);
      };
      await openTask(seller, "final_count");
      await count("20000000")(seller);
      await review(seller);
      await seller.getByText("further calls are not billed").waitFor();
      const sign = seller.locator(".confirmation .primary");
      expect(await sign.isDisabled()).toBe(true);
      await seller.getByLabel("I have checked the unusual values").check();
      expect(await sign.isDisabled()).toBe(false);

      await completeTask(seller, "final_count", count("2000000"));
      await completeTask(buyer, "confirm_count", count("1985000"));
      expect(() => run("vendor-b", `show bill/${contract}/1`)).toThrow("E_NOT_PARTY");
      await completeTask(await signIn("exchange-a"), "settle", undefined, "1,157.50");
      await openPage(buyer, `#/deal/${contract}`);
      await row(buyer, /2,000,000.*1,985,000.*1,157\.50\s*Buyer's count\s*342\.50/);
    });

    test("a vendor traces its payment to the calls, and reads nothing else of the deal", async () => {
      const [{ event }] = json("vendor-b", "statement --calls").calls;
      const vendor = await signIn("vendor-b");
      await openPage(vendor, "#/statements");
      await vendor.getByRole("link", { name: /^April\s2026$/ }).click();
      await vendor.getByRole("link", { name: "Lines", exact: true }).click();
      await vendor.locator(`a[href^='#/sale/${event}']`).click();
      await row(vendor, /1,000,001 or more.*985,000\s*492\.50/);
      await row(vendor, /Total\s*1,985,000\s*1,157\.50/);
      await vendor.locator(".facts div", { hasText: /^Billed amount1,157\.50\sCNY$/ }).waitFor();
      await vendor.getByLabel("Check the call log").setInputFiles(textFile("calls.log", "1985000.log"));
      await vendor.getByText("This is the log of the count").waitFor();
      for (const key of [`usage/${contract}/1`, `bill/${contract}/2`, `bill/${contract}/3`])
        expect(() => run("vendor-b", `show ${key}`)).toThrow("E_NOT_PARTY");
      expect(() => run("merchant", `show bill/${contract}/1`)).toThrow("E_NOT_PARTY");
    });

    test("a vendor sees that the budget has limited a bill", async () => {
      const month = `${contract} --milestone 2 --yes`;
      run("buyer", `submit hold place ${month} --through 2026-06-30`);
      run("provider", `submit usage count ${month} --units 0`);

      // The first month is settled, and a metered month has no delivery to record.
      await openPage(seller, `#/deal/${contract}`);
      await seller.getByRole("button", { name: "More actions" }).click();
      const count = seller.locator("[popover] a[href*='count.contract']");
      await count.waitFor();
      const links = await seller.locator("[popover] a").all();
      const addresses = await Promise.all(links.map((link) => link.getAttribute("href")));
      expect(addresses.map((address) => /new\/(.*)\?/.exec(decodeURI(address ?? ""))?.[1])).toEqual([
        "contract amend",
        "usage count",
        "dispute open",
      ]);
      await count.click();
      expect(await seller.locator("main form").getByLabel("Milestone").inputValue()).toBe("2");

      run("exchange-a", "clock advance --by 30d");
      for (const member of ["provider", "buyer"])
        run(member, `submit usage count ${month} --units 3000000 --final --log policy.txt`);
      const { id } = json("exchange-a", `submit settle ${month} --amount 1000.00 --invoice split.json`);
      const vendor = await signIn("vendor-b");
      await openPage(vendor, `#/sale/${id}`);
      await row(vendor, /Total\s*3,000,000\s*1,665\.00/);
      await vendor.locator("dd", { hasText: /^1,000\.00\sCNYThe month's budget limits the bill/ }).waitFor();
    });
  },
);
