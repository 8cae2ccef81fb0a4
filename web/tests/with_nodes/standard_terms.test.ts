// One buyer accepts every default of the web UI, and another those of `circula buy`. The ledger must hold the same terms.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import standard from "../../../definitions/contract_defaults.json";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson } from "./people.ts";
import { submitOrder } from "./shopping.ts";
import { confirm } from "./signing.ts";
import { openPage, review } from "./tasks.ts";

describe.skipIf(!program || !chromiumPath)(
  "standard terms (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let page: Page;
    const complaints: string[] = [];

    const call = (member: string, command: string) =>
      JSON.parse(
        market.run(...command.split(" "), "--yes", "--json", "--quiet", "--home", `homes/${member}`),
      );

    /** Repeats `sell` or `buy` while the others do what it asks. */
    function complete(member: string, command: string) {
      for (;;) {
        const { waiting_for, ...result } = call(member, command);
        if (!waiting_for) return result;
        const actors = ["provider", "exchange-a"].filter((name) =>
          waiting_for.actors.includes(market.oid(name)),
        );
        for (const actor of actors.length > 0 ? actors : ["registrar"])
          call(actor, waiting_for.command.join(" "));
      }
    }

    async function signUnchanged(task: string): Promise<void> {
      await openPage(page, `#/tasks/${task}`);
      await review(page);
      await confirm(page);
    }

    function termsOf(id: string) {
      const fields = (subject: string) => call("exchange-a", `show ${subject}`).fields;
      const order = fields(id);
      const all = {
        ordered: order,
        signed: fields(order.contract),
        licence: fields(order.contract.replace("ct-", "lc-")),
        hold: fields(`hold/${order.contract}/1`),
      };
      const own = new RegExp([id, order.contract, order.buyer].join("|"), "g");
      return JSON.parse(JSON.stringify(all).replace(own, ""));
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-01-30T07:00:00+08:00");
      writeFileSync(join(market.directory, "data.csv"), "road\n");
      writeFileSync(join(market.directory, "tariff.csv"), "up_to,price\n,0.01\n");
      for (const member of ["buyer", "merchant"])
        call(
          "bank",
          `submit funds-in @${member} --amount 900.00 --reference ${member} --value-date 2026-01-29`,
        );
      browser = await startBrowser();
      ({ page } = await newPerson(browser, market, "buyer", (fault) => complaints.push(fault)));
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(complaints).toEqual([]);
    }, slowMachineMs);

    test.each([
      ["file", "data.csv --price 100", ""],
      ["api", "https://api.example.com/roads --price 100", ""],
      ["tariff", "https://api.example.com/weather --tariff tariff.csv", " --budget 100 --monthly 2026-01"],
    ] as const)("the forms and `buy` agree: %s", async (kind, offer, budget) => {
      const { listing } = complete("provider", `sell ${offer} --title ${kind} --purposes research`);
      const bought = termsOf(complete("merchant", `buy ${listing}${budget}`).order);
      expect(bought.licence.terms).toMatchObject({ acts: standard.acts, modes: [standard.modes[kind]] });
      expect(bought.licence.terms.acts).not.toContain("derive");

      await openPage(page, `#/listing/${listing}`);
      await page.getByRole("link", { name: "Order", exact: true }).click();
      if (budget) await page.getByLabel("Budget").fill("100");
      const order = (await submitOrder(page)).replace("#/deal/", "");
      call("provider", `submit order accept ${order}`);
      await signUnchanged(`${order}/sign_contract`);
      // `buy` compares the whole body of the form's draft with its own.
      const { waiting_for } = call("buyer", `buy ${listing}${budget}`);
      expect.soft(waiting_for.same_terms).toBe(true);
      for (const member of ["provider", "exchange-a"]) call(member, waiting_for.command.join(" "));
      await signUnchanged(`${call("buyer", `show ${order}`).fields.contract}/hold/1`);
      expect(termsOf(order)).toEqual(bought);
    });

    // The months count from 31 January, which February and April lack.
    test.each([
      { months: 4, period: 1, snapshot: 1, options: "" },
      { months: 8, period: 2, snapshot: 3, options: " --period-months 2 --snapshot-months 3" },
      { months: 1, period: 1, snapshot: 1, options: "" },
    ])(
      "the forms and `buy` agree on a subscription of $months months",
      async ({ months, period, snapshot, options }) => {
        const folder = `trips-${months}`;
        mkdirSync(join(market.directory, folder));
        writeFileSync(join(market.directory, folder, "trips.csv"), folder);
        const sell = `sell ${folder} --title ${folder} --price 10.01 --per month --purposes research`;
        const { listing } = complete("provider", sell);
        const buy = `buy ${listing} --months ${months}${options}`;
        const bought = termsOf(complete("merchant", buy).order);
        expect(bought.signed.milestones).toHaveLength(1 + Math.ceil((months - snapshot) / period));

        await openPage(page, `#/listing/${listing}/order?quantity=${months}`);
        await page.getByText(months > 1 ? "The buyer can leave" : "No updates are included").waitFor();
        const order = (await submitOrder(page)).replace("#/deal/", "");
        call("provider", `submit order accept ${order}`);
        await openPage(page, `#/tasks/${order}/sign_contract`);
        if (options) {
          await page.getByLabel("Length of a period").selectOption(String(period));
          await page.getByLabel("Price of the snapshot").selectOption(String(snapshot));
        }
        await review(page);
        await page.locator(".draft").getByText("The snapshot is the newest revision").waitFor();
        await confirm(page);
        const { waiting_for } = call("buyer", buy);
        expect.soft(waiting_for.same_terms).toBe(true);
        for (const member of ["provider", "exchange-a"]) call(member, waiting_for.command.join(" "));
        complete("buyer", buy);
        expect(termsOf(order)).toEqual(bought);
      },
    );

    test.each([
      ["file", "offered.csv --price 100"],
      ["folder", "offered --price 100 --per month"],
      ["tariff", "https://api.example.com/rain --tariff tariff.csv"],
    ])("the form and `sell --buy-now` make the same standing offer: %s", async (kind, data) => {
      mkdirSync(join(market.directory, "offered"), { recursive: true });
      for (const name of ["offered.csv", "offered/days.csv"])
        writeFileSync(join(market.directory, name), name);
      const sell = `sell ${data} --title offered-${kind} --purposes research`;
      const { listing } = complete("provider", sell);
      const seller = (await newPerson(browser, market, "provider", (fault) => complaints.push(fault))).page;
      await openPage(seller, `#/listings/${listing}?tab=offer`);
      await review(seller);
      await confirm(seller);
      await seller.close();
      const request = /ap-\w{26}/.exec(JSON.stringify(call("exchange-a", "tasks")));
      call("exchange-a", `approval give ${request}`);
      const offered = () => call("provider", `show offer/${listing}`).fields;
      const { terms } = offered();
      call("provider", `submit listing withdraw ${listing}`);
      complete("provider", `${sell} --buy-now`);
      expect(offered()).toMatchObject({ version: 2 });
      expect(terms).toEqual(offered().terms);
    });

    test("the help quotes the defaults", () => {
      const help = (...command: string[]) => market.run("help", ...command).replaceAll(/\s+/g, " ");
      expect(help("buy")).toContain(`(default: ${standard.acts})`);
      expect(help("buy")).toContain(`(default: ${standard.licence_days} days`);
      expect(help("submit", "listing", "list")).toContain(`(default: ${standard.tolerance_ppm},`);
    });
  },
);
