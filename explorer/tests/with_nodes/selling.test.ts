// The guided flow against a real node. The seller uses the browser, and the other parties use the command line.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import {
  fillOffer,
  listProduct,
  makeProduct,
  registerData,
  reviewAndSign,
  setSplit,
  textFile,
} from "./selling.ts";

describe.skipIf(!program || !chromiumPath)(
  "selling (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let browser: Browser;
    let market: Rehearsal;
    const errors: string[] = [];

    beforeAll(async () => {
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(async () => {
      await closePages(browser);
      market.end();
      expect(errors.splice(0)).toEqual([]);
    }, slowMachineMs);
    afterAll(() => browser?.close(), slowMachineMs);

    function start(...options: string[]) {
      market = rehearse("--profile", "production", "--clock", "scripted", "--time", "2026-03-02", ...options);
      writeFileSync(join(market.directory, "file.txt"), "content");
    }
    const signIn = (member: string, options?: PersonOptions) =>
      newPerson(browser, market, member, (error) => errors.push(error), options);
    const run = (member: string, command: string) =>
      market.run(...command.split(" "), "-y", "--home", join(market.directory, "homes", member));
    const idIn = (text: string | null, prefix: string) =>
      text?.match(new RegExp(`${prefix}-\\w{26}`, "g"))?.at(-1) ?? "";
    const advance = () => run("exchange-a", "clock advance --by 14d");
    /** The provider, as the applicant, must consent to further holders. */
    function issue(id: string, holders: string) {
      const record = `certify issue ${id} --valid-to 2028-12-31 --holders ${holders}`;
      if (holders.includes(",")) agreed(["registrar", "provider"], record);
      else run("registrar", `submit ${record}`);
    }
    function certify(id: string, holders = "@provider=1000000") {
      run("registrar", `submit certify notice ${id}`);
      advance();
      issue(id, holders);
      return id;
    }
    const certifiedAsset = (member: string, name: string, grade = 1) => {
      writeFileSync(join(market.directory, name), name);
      return certify(
        idIn(run(member, `submit asset --title ${name} --content ${name} --grade ${grade}`), "as"),
        `@${member}=1000000`,
      );
    };
    /** Returns the id of the request. */
    function agreed([author, ...others]: [string, ...string[]], record: string) {
      const file = `${author}.json`;
      run(author, `draft ${record} -o ${file}`);
      const request = idIn(run(author, `approval ask ${file}`), "ap");
      for (const member of others) run(member, `approval give ${request}`);
      return request;
    }
    async function pendingRequest(page: Page) {
      const link = page.locator(".stepper ~ .banner[data-tone=pending] a[href^='#/inbox/']");
      return idIn(await link.getAttribute("href"), "ap");
    }
    async function cosign(page: Page, ...members: string[]) {
      const request = await pendingRequest(page);
      for (const member of members) run(member, `approval give ${request}`);
    }
    const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
    const follow = (page: Page, name: string) =>
      page.locator("main").getByRole("link", { name, exact: true }).click();
    /** Returns to the flow through a list, which is quicker than waiting for its refresh. */
    async function resume(page: Page, list: string, link: string) {
      await page.locator(`main a[href='#/${list}']`).click();
      await page.locator("tbody").getByRole("link", { name: link, exact: true }).click();
    }

    test("shows who acts next, from registration to withdrawal", async () => {
      start();
      const { page } = await signIn("provider");
      const asset = await registerData(page, "Roads");
      await follow(page, "Register more data");
      await page.getByRole("heading", { level: 1, name: "Register data" }).waitFor();
      await shows(page, "Needs its own registration");
      await page.getByLabel("Data file").setInputFiles(textFile("copy.csv", "Roads"));
      await shows(page, "has already submitted this file");
      await follow(page, "Roads");
      await shows(page, /a registrar to accept the application\. Due by \d+\sMarch\s2026/);
      run("registrar", `submit certify notice ${asset}`);
      await shows(page, /Open for objections until \d+\sMarch\s2026/);
      advance();
      issue(asset, "@provider=1000000");
      await resume(page, "data", "Make a product");
      const product = await makeProduct(page, asset, "Traffic index", () =>
        page.getByLabel("Pricing unit").selectOption("month"),
      );
      certify(product, "@provider=400000,@vendor-b=600000");

      await resume(page, "products", "Set the revenue split");
      await setSplit(page, product, () => page.getByLabel("Keep the terms confidential").check());
      await shows(page, /vendor-b.* must sign by/);
      run("exchange-a", `approval decline ${await pendingRequest(page)} --reason Underpriced`);
      await resume(page, "products", "Traffic index");
      await shows(page, "exchange-a declined the request");
      await shows(page, "Reason: Underpriced");
      await setSplit(page, product, () => page.getByLabel("Exchange fee").fill("3"));
      await cosign(page, "exchange-a", "vendor-b");

      await resume(page, "products", "List the product");
      await page.getByLabel("Price per month").fill("1000");
      await shows(page, /388\.00\sCNY/);
      await shows(page, "These terms are confidential");
      expect(await barriers(page)).toEqual([]);
      await listProduct(page, product, "1000", "Congestion by road");
      const exchange = await signIn("exchange-a");
      await exchange.go("#/tasks");
      await exchange.page.getByRole("row", { name: /Answer the signature request.*Traffic index/ }).waitFor();
      await cosign(page, "exchange-a", "vendor-b");
      await resume(page, "products", "View listings");
      await shows(page, /1,000\.00\sCNY/);
      await follow(page, "Manage");
      const listing = idIn(page.url(), "ls");
      async function agree(page: Page, ...members: string[]) {
        await reviewAndSign(page);
        const request = idIn(await page.locator(".draft a[href^='#/inbox/']").getAttribute("href"), "ap");
        for (const member of members) run(member, `approval give ${request}`);
      }
      await page.getByLabel("Category").selectOption("energy");
      await agree(page, "exchange-a", "vendor-b");
      await follow(page, "Change price");
      await page.getByLabel("Price", { exact: true }).fill("1200");
      await agree(page, "exchange-a", "vendor-b");
      const shown = run("buyer", `show ${listing}`);
      expect(shown).toContain("Congestion by road");
      expect(shown).toMatch(/energy/i);

      await exchange.go("#/listings");
      await shows(exchange.page, /1,200\.00\sCNY/);
      async function openForm(tab: string, note: string) {
        await exchange.go("#/listings");
        await follow(exchange.page, "Manage");
        await follow(exchange.page, tab);
        await shows(exchange.page, note);
      }
      await openForm("Suspend", "No orders can be placed");
      await reviewAndSign(exchange.page);
      await exchange.page.getByRole("row", { name: /suspended/i }).waitFor();
      await openForm("Resume", "Buyers can order again");
      await agree(exchange.page, "vendor-b");
      await openForm("Withdraw", "ends this listing");
      await reviewAndSign(exchange.page);
      await exchange.page.getByRole("row", { name: /delisted/i }).waitFor();
    });

    test("follows an application through a second signature, an objection and a refusal", async () => {
      start();
      const { page } = await signIn("provider", { keys: ["cdo"] });
      const asset = await registerData(page, "Grid load", () => page.getByLabel(/grade/i).fill("5"));
      await cosign(page, "provider");
      run("registrar", `submit certify notice ${asset}`);
      run("buyer", `submit objection open ${asset} --ground ownership --note Ours`);
      await page.reload();
      await shows(page, /registrar to .* objection\. Due by/);
      await page.locator(".banner a[href$='/reply_objection']").waitFor();
      run("registrar", `submit certify refuse ${asset} --reason rights --note Unproven`);
      await page.reload();
      await shows(page, /Reason: rights · Unproven/i);
      await follow(page, "Apply again");
      await page.getByLabel("Data file").waitFor();
    });

    test("derives from licensed and purchased sources, and prefills their royalties", async () => {
      start();
      const weather = certifiedAsset("vendor-b", "Weather", 3);
      agreed(
        ["vendor-b", "provider"],
        `licence grant ${weather} --licensee @provider --acts derive --purposes research --to 2028-01-01 --royalty-ppm 100000`,
      );
      const roads = certifiedAsset("provider", "Roads");
      const { page } = await signIn("provider");
      const product = await makeProduct(page, roads, "Forecast", async () => {
        await page.getByRole("button", { name: "Add: Source" }).click();
        await page.getByLabel("Source 2", { exact: true }).selectOption(weather);
        await shows(page, /requires a royalty of 10\s?%/);
      });
      certify(product);
      await resume(page, "products", "Forecast");
      await shows(page, "Weather has no revenue agreement");

      const licensor = await signIn("vendor-b");
      await licensor.go(`#/sell/${roads}`);
      await shows(licensor.page, "you need a share of its right to use");
      await resume(licensor.page, "data", "Weather");
      await follow(licensor.page, "Set up royalty income");
      await shows(licensor.page, "Sample price");
      await reviewAndSign(licensor.page);

      await page.locator(".side dl div", { hasText: /Weather.*1,000\.00/ }).waitFor();
      await page.getByLabel("Royalty for Weather").fill("9");
      await page.getByRole("button", { name: "Review" }).click();
      await shows(page, /Enter at least 10\s?%/);
      await page.getByLabel("Royalty for Weather").fill("10");
      await setSplit(page, product, () => page.getByLabel("Exchange fee").fill("0"));
      await fillOffer(page, "1");
      await page.getByLabel("Description").fill("Hourly forecast");
      await page.getByLabel("Offer free of charge").check();
      await reviewAndSign(page);
      const listing = (await pendingRequest(page)).replace("ap-", "ls-");
      await cosign(page, "exchange-a");

      const order = idIn(
        run("buyer", `submit order place ${listing} --purpose traffic-planning --open-until 2026-12-01`),
        "or",
      );
      run("provider", `submit order accept ${order}`);
      const request = agreed(
        ["provider", "buyer", "exchange-a"],
        `contract sign ${order} --acts derive --to 2028-01-01 --milestone 0@2026-12-01 --text file.txt --acceptance-days 5 --forum @arbitrator`,
      );

      const contract = request.replace("ap-", "ct-");
      run("provider", `submit delivery start ${contract} --provider-process out --consumer-process in`);
      run("provider", `submit delivery complete ${contract} --content file.txt`);
      run("buyer", `submit acceptance accept ${contract}`);

      const buyer = await signIn("buyer");
      const derived = await makeProduct(buyer.page, "?stage=product", "Routes", async () => {
        await buyer.page.getByLabel("Source 1", { exact: true }).selectOption(product);
        await shows(buyer.page, "reveals that you bought a licence");
      });
      certify(derived, "@buyer=1000000");
      await buyer.page.reload();
      expect(await buyer.page.getByLabel("Royalty for Weather").inputValue()).toBe("10");
    });

    test("lists important data in Chinese under rules 1, where the listing travels as a file", async () => {
      start("--rules", "1");
      const { page } = await signIn("provider", { locale: "zh-CN" });
      const asset = certify(await registerData(page, "道路数据", () => page.getByLabel(/级/).fill("5")));
      await resume(page, "data", "创建产品");
      const product = certify(await makeProduct(page, asset, "交通指数"));
      await resume(page, "products", "设置收益分配");
      await setSplit(page, product, () => page.getByLabel("交易手续费").fill("0"));
      await follow(page, "变更收益分配");
      await shows(page, "取代原有全部条款");
      advance();
      await reviewAndSign(page);
      await fillOffer(page, "500");
      await page.getByRole("button", { name: "核对", exact: true }).click();
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        page.locator(".confirmation .primary").click(),
      ]);
      await download.saveAs(join(market.directory, "listing.json"));
      run("exchange-a", "sign listing.json");
      run("exchange-a", "submit listing.json");
      await page.reload();
      await page.getByRole("row", { name: /交通指数.*500\.00/ }).waitFor();
    });
  },
);
