// An authorised operation in the web UI, from the authorisation to the yearly report.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { verify } from "circula";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson } from "./people.ts";
import { confirm } from "./signing.ts";

describe.skipIf(!program || !chromiumPath)(
  "operations (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let department: Awaited<ReturnType<typeof signIn>>;
    let operation: string;
    let product: string;
    const errors: string[] = [];
    const signIn = (member: string) => newPerson(browser, market, member, (error) => errors.push(error));
    const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
    // The signing summary on stderr precedes the JSON.
    const json = (member: string, line: string) =>
      JSON.parse(/^\{.*/ms.exec(run(member, `${line} --json`))?.[0] ?? "");
    const path = (name: string) => join(market.directory, name);
    const follow = (page: Page, name: string) =>
      page.getByRole("main").getByRole("link", { name, exact: true }).click();
    const hasTask = (member: string, action: string) =>
      expect.poll(() => run(member, "tasks --json"), { timeout: waitMs }).toContain(action);

    async function approve(member: string): Promise<string> {
      await hasTask(member, "sign_draft");
      return json(member, `approval give ${/ap-\w{26}/.exec(run(member, "tasks --json"))?.[0]} --yes`).id;
    }

    function certified(member: string, line: string): string {
      const { id } = json(member, `submit ${line}`);
      run("registrar", `submit certify notice ${id}`);
      run("registrar", `submit certify issue ${id} --through 2028-12-31 --holders @${member}=1000000 --yes`);
      return id;
    }

    async function sign({ page, press }: typeof department) {
      await press("Review");
      await confirm(page);
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-12-21T09:00:00+08:00");
      browser = await startBrowser();
      for (const role of ["@department --for department", "@merchant --for operator"])
        run("regulator", `submit attest credential ${role} --document policy.txt --yes`);
      department = await signIn("department");
    }, slowMachineMs);
    afterAll(async () => {
      await browser?.close();
      market?.end();
      expect(errors).toEqual([]);
    }, slowMachineMs);

    test("a department authorises an operator, adds a resource and caps a price", async () => {
      const asset = certified("department", "asset --title Licences --class public --content policy.txt");
      const { page, go } = department;
      await go("#/operations");
      await page.getByText("No authorised operations").waitFor();
      await go(
        `#/new/operation authorise?authorise.operator=${market.oid("merchant")}&authorise.purposes=research&authorise.to_s=2028-12-31`,
      );
      await page.locator("main input[type=file]").setInputFiles(path("policy.txt"));
      await sign(department);
      operation = await approve("merchant");

      await hasTask("department", "add_resource");
      await go(`#/tasks/${operation}/add_resource`);
      await page.getByRole("combobox", { name: /^Data asset/ }).selectOption(asset);
      await sign(department);
      await approve("merchant");

      product = certified(
        "merchant",
        `product --title Check --kind api --unit call --input ${asset} --process policy.txt`,
      );
      await hasTask("department", "set_price_cap");
      await go(`#/tasks/${product}/set_price_cap`);
      await page.getByLabel(/^Price cap/).fill("0.5005");
      await sign(department);
      expect(run("buyer", `show operated/${product}`)).toContain("0.5005 CNY");

      const operator = await signIn("merchant");
      for (const [holder, title, links] of [
        [department, asset, []],
        [operator, product, ["Sell"]],
      ] as const) {
        await holder.go(`#/title/${title}`);
        const actions = holder.page.locator(".actions:has(> [popover])");
        await holder.page.locator(`a[href*='${title}']`).first().waitFor();
        await actions.waitFor();
        expect(await actions.locator("> a").allTextContents()).toEqual(links);
      }
      await operator.page.context().close();
    });

    test("a buyer orders free of charge for the public interest, and sees no income", async () => {
      const steps = [{ split: { payees: [{ party: "@merchant", share_ppm: 1_000_000 }] } }];
      const register = {
        version: 1,
        product,
        currency: "CNY",
        terms: { rounding: "largest_remainder", steps },
      };
      writeFileSync(path("terms.json"), JSON.stringify({ register }));
      const agreement = json("merchant", "submit agreement terms.json --yes").id;
      run(
        "merchant",
        `draft listing list ${product} --exchange @exchange-a --agreement ${agreement} --price 0.50 --offer policy.txt -o listing.json`,
      );
      run("merchant", "approval ask listing.json --yes");
      const listing = await approve("exchange-a");

      const buyer = await signIn("buyer");
      const { page, go } = buyer;
      await go(`#/listing/${listing}`);
      await follow(page, "View the operation");
      await page.getByText("their supervisors can see the income").waitFor();
      await page.locator("tr", { hasText: /Check.*0\.5005/ }).waitFor();
      await go(`#/listing/${listing}/order`);
      await page.locator("output", { hasText: "0.50" }).waitFor();
      await page.getByLabel("Purpose").selectOption("public-interest");
      await page.locator("output", { hasText: "0.00" }).waitFor();
      await page.locator("main button[type=submit]").click();
      await confirm(page);
      await hasTask("merchant", "answer_order");
      await page.context().close();
    });

    test("a regulator caps the revenue", async () => {
      const regulator = await signIn("regulator");
      const { page, go } = regulator;
      await go("#/operations");
      await page.locator(`a[href='#/operation/${operation}']`).click();
      await follow(page, "Set revenue cap");
      const figures = {
        "Operating cost": "8,000,000",
        Subsidies: "500,000",
        "Bond yield": "1.74",
        Margin: "6",
        Tax: "484,830",
      };
      for (const [label, value] of Object.entries(figures))
        await page.getByLabel(new RegExp(`^${label}`)).fill(value);
      await sign(regulator);
      await page.context().close();
      expect(run("merchant", `report operation ${operation} --year this`)).toContain("8,565,330.00 CNY");
    });

    test("the department adjusts the cap, reports on the year and ends the operation", async () => {
      run("exchange-a", "clock advance --by 14d");
      await hasTask("department", "adjust_price_caps");
      const { page, go, press } = department;
      await go("#/tasks");
      await page.locator("a[href*='/adjust_price_caps']").first().click();
      await page.getByRole("combobox", { name: /^Product/ }).selectOption(product);
      await page.getByLabel(/^Price cap/).fill("0.60");
      await sign(department);

      await go(`#/operation/${operation}`);
      await page.locator("tr", { hasText: /2026.*8,565,330\.00.*Not submitted/ }).waitFor();
      await page.locator(".proof-matches").waitFor();
      await follow(page, "2026");
      await page.locator("tr", { hasText: /Check.*0\.5005/ }).waitFor();
      const [download] = await Promise.all([page.waitForEvent("download"), press("Download report")]);
      await download.saveAs(path("report.html"));
      expect(run("buyer", "verify report.html")).toContain("must adjust the price caps");

      await go(`#/tasks/${operation}/report_operation/2026`);
      await page.locator("main input[type=file]").setInputFiles(path("report.html"));
      await sign(department);
      await go(`#/operation/${operation}`);
      await page.locator("tr", { hasText: /2026.*8,565,330\.00.*Jan/ }).waitFor();
      await follow(page, "End operation");
      await page.getByLabel("Reason").fill("Agreement terminated");
      await sign(department);
      await go(`#/operation/${operation}`);
      await page.getByText("Ended early").waitFor();

      await page.goto(inject("verifier"));
      await page.setInputFiles("input[type=file]", ["report.html", "policy.txt"].map(path));
      await page.locator("tr", { hasText: /Revenue cap.*8,565,330\.00/ }).waitFor();
    });

    test.each(["2026", "2027"])("the SDK computes the command line's report on %s", (year) => {
      const command = `report operation ${operation} --year ${year}`;
      run("merchant", `${command} --lang zh -o ${year}.html`);
      const found = verify(
        readFileSync(path(`${year}.html`), "utf8"),
        readFileSync(path("policy.txt"), "utf8"),
      );
      const report = found.kind === "document" && found.facts?.operation;
      expect(json("merchant", `verify ${year}.html`).proven).toEqual(report);
    });
  },
);
