// A buyer's pages against one node. The other parties use the command line.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type PersonOptions, submitKeys } from "./people.ts";
import { findProduct, orderProduct, submitOrder } from "./shopping.ts";
import { confirm } from "./signing.ts";
import { attach, openTask, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)(
  "buying (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let asset: string;
    let product: string;
    const complaints: string[] = [];
    const nextYear = new Date().getFullYear() + 1;

    const path = (name: string) => join(market.directory, name);
    const run = (member: string, command: string) =>
      market.run(...command.split(" "), "-y", "--home", path(`homes/${member}`));
    const idIn = (output: string, prefix: string) => new RegExp(`${prefix}-\\w{26}`).exec(output)?.[0] ?? "";
    const open = (member: string, options?: PersonOptions) =>
      newPerson(browser, market, member, (fault) => complaints.push(fault), options);

    /** Returns the id of the request, which differs only in its prefix from that of the created object. */
    function propose(command: string, cosigner: string): string {
      const file = `${command.split(" ")[0]}.draft.json`;
      run("provider", `draft ${command} -o ${file}`);
      const request = idIn(run("provider", `approval ask ${file}`), "ap");
      run(cosigner, `approval give ${request}`);
      return request;
    }

    function register(command: string, prefix: string): string {
      const id = idIn(run("provider", `submit ${command}`), prefix);
      run("registrar", `submit certify notice ${id}`);
      run("registrar", `submit certify issue ${id} --through ${nextYear}-12-31 --holders @provider=1000000`);
      return id;
    }

    beforeAll(async () => {
      market = rehearse();
      browser = await startBrowser();
      for (const name of ["data.txt", "terms.txt"]) writeFileSync(path(name), name);
      asset = register("asset --title Roads --content data.txt", "as");
      product = register(
        `product --title Congestion --kind api --unit month --input ${asset} --process data.txt`,
        "pd",
      );
      const payees = [
        { party: "@exchange-a", share_ppm: 20_000 },
        { party: "@provider", share_ppm: 980_000 },
      ];
      const terms = { rounding: "largest_remainder", steps: [{ split: { payees } }] };
      writeFileSync(
        path("split.json"),
        JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
      );
      const agreement = propose("agreement split.json", "exchange-a").replace("ap-", "ag-");
      propose(
        `listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 100.00 --offer terms.txt`,
        "exchange-a",
      );
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    test("a visitor checks the terms, signs in, orders and signs the contract", async () => {
      run(
        "bank",
        "submit funds-in @buyer --exchange @exchange-a --amount 250.00 --reference T-1 --value-date 2020-01-01",
      );
      const { page, press, go } = await open("buyer", { link: "#/" });
      await findProduct(page, "Congestion");
      await page.getByText("Ledger data matches its proof").waitFor();
      await page.getByLabel("Check a terms file").setInputFiles(path("data.txt"));
      await page.getByText("This file differs").waitFor();
      await page.getByLabel("Check a terms file").setInputFiles(path("terms.txt"));
      await page.getByText("This file matches").waitFor();

      await page.getByRole("link", { name: "Sign in to order" }).click();
      await submitKeys(page, [path("homes/buyer/keys/cdo.pem")]);
      await page.getByLabel("Quantity (months)").fill("1.5");
      await press("Review order");
      await page.getByText("Enter a whole number from 1 to 1,000,000.").waitFor();
      expect(await barriers(page)).toEqual([]);
      await page.getByLabel("Quantity").fill("3");
      await page.getByLabel("Purpose").selectOption("research");
      await page.getByText("Your balance at this exchange is 50.00 CNY too low").waitFor();
      const order = idIn(await submitOrder(page), "or");
      const number = order.slice(0, 9);
      await page
        .locator(".facts", { hasText: new RegExp(`${number}.*3 months.*Seller.*provider`, "i") })
        .waitFor();
      await page.getByRole("link", { name: "View listing" }).click();
      await page.getByRole("link", { name: "Order", exact: true }).click();
      await page.locator(".banner", { hasText: "You already have an order" }).getByText(number).waitFor();

      await go("#/");
      await page
        .getByRole("row", { name: /Congestion.*Awaiting seller.*300\.00/ })
        .getByText(number)
        .waitFor();
      run("provider", `submit order accept ${order}`);
      await openTask(page, "sign_contract", number);
      await page.getByText("Only one party fills in this form").waitFor();
      await page.getByText("covers the months ordered").waitFor();
      await page.getByRole("checkbox", { name: "API", checked: true }).waitFor();
      await attach(page, "contract.txt");
      await review(page);
      await page.locator(".draft .confirmation .primary").waitFor();
      propose(
        `contract sign ${order} --acts process --through ${nextYear}-12-31 --instalment 300.00@${nextYear}-06-30 --acceptance-days 5 --forum @arbitrator --text terms.txt --signer @buyer:cdo`,
        "exchange-a",
      );
      await go(`#/deal/${order}`);
      await page.getByText("Waiting for you.").waitFor();
      await page.locator("main a.primary").click();
      await page.getByText("or sign now and fund later").waitFor();
      await confirm(page);
      await go(`#/deal/${order}`);
      await page.getByRole("cell").getByRole("link", { name: "Add funds" }).waitFor();
      await page.getByText("Your balance at this exchange is 50.00 CNY too low").waitFor();
      await go("#/licences");
      await page.getByRole("row", { name: /Congestion.*Scientific research.*Not started/ }).waitFor();

      const seller = await open("provider");
      await seller.go("#/orders");
      const sales = seller.page.getByRole("table", { name: "Sales" }).locator("tbody tr");
      await sales.filter({ hasText: /Contract signed.*Waiting for/ }).waitFor();
      expect(await sales.filter({ hasText: "300.00" }).count()).toBe(1);
    });

    test("a buyer places and cancels an order in Chinese", async () => {
      const { page, press, go } = await open("buyer", { locale: "zh-CN" });
      await go(`#/title/${product}`);
      await page.getByRole("link", { name: "查看挂牌" }).click();
      await page.waitForURL(/#\/listing\/ls-/);
      const order = await orderProduct(page, "Congestion");
      await page.getByRole("link", { name: "取消订单" }).click();
      await press("核对");
      await confirm(page);
      await go(order);
      await page.locator(".page-header").getByText("已取消").waitFor();
    });

    test("the list of licences includes direct grants", async () => {
      propose(
        `licence grant ${asset} --licensee @buyer --acts view --purposes research --through ${nextYear}-12-31`,
        "buyer",
      );
      const { page, go } = await open("buyer");
      await go("#/licences");
      await page
        .getByRole("row", { name: /Roads.*Active/ })
        .locator("a[href^='#/object/grant/']")
        .waitFor();
    });
  },
);
