// The seller's application against a real node. After the first test, other parties mostly use the command line.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { type Effort, measureEffort, measureFromNow } from "./effort.ts";
import { newPerson, type PersonOptions, reloadApp, submitKeys } from "./people.ts";
import { startPortal } from "./portal.ts";
import {
  addPayee,
  applyToSell,
  continueSelling,
  fillOffer,
  fillProduct,
  makeProduct,
  registerData,
  reviewAndSign,
  reviewForm,
  textFile,
} from "./selling.ts";
import { confirm, signFromInbox } from "./signing.ts";
import { attach, completeTask, openPage } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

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
      const record = `certify issue ${id} --through 2028-12-30 --holders ${holders}`;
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
      const link = page.locator("main .banner[data-tone=pending] a[href^='#/inbox/']");
      return idIn(await link.getAttribute("href"), "ap");
    }
    /** Signs the awaited request and any that is linked to it. */
    async function cosign(page: Page, ...members: string[]) {
      const request = await pendingRequest(page);
      for (const member of members) {
        const signer = await signIn(member);
        await signer.go(`#/inbox/${request}`);
        await confirm(signer.page);
        await signer.page.context().close();
      }
    }
    const shows = (page: Page, text: string | RegExp) => page.getByText(text).first().waitFor();
    const follow = (page: Page, name: string) =>
      page.locator("main").getByRole("link", { name, exact: true }).click();
    /** Returns to the flow through a list, which is quicker than waiting for its refresh. */
    async function resume(page: Page, list: string, link: string) {
      await page.locator(`main a[href='#/${list}']`).click();
      await page.locator("tbody").getByRole("link", { name: link, exact: true }).click();
    }

    test("takes three signatures from nothing to a listing, with an assessment", async ({ annotate }) => {
      start();
      run("exchange-a", "decide parameter compliance-required on -o switch.json");
      run("exchange-a", "sign switch.json --submit");
      run("regulator", "submit attest credential @assessor --for compliance --document file.txt");
      advance();
      run("exchange-a", "key new portal --usage system");
      run("exchange-a", "submit key add portal");
      onTestFinished((await startPortal(market)).stop);
      const efforts: Record<string, Effort> = {};
      async function counted(member: string) {
        const { page } = await signIn(member, {
          prepare: async (context) => {
            efforts[member] = await measureEffort(context);
          },
        });
        Object.assign(efforts[member] ?? {}, { clicks: 0, fields: 0, files: 0 });
        return page;
      }
      const seller = await counted("provider");
      const registrar = await counted("registrar");
      const assessor = await counted("assessor");
      const exchange = await counted("exchange-a");
      const register = async () => {
        await completeTask(registrar, "accept_application");
        advance();
        await completeTask(registrar, "issue");
      };

      await applyToSell(seller, "Roads", async () => {
        await shows(seller, /3 working days to accept.*Public notice then takes 5 working days/);
        await shows(seller, "Get a compliance assessment");
        await shows(seller, "Requires evidence of a lawful basis");
        await seller.getByLabel("Price per file").fill("1000");
        await seller.getByLabel("Terms", { exact: true }).fill("Internal use.\nNo resale.");
        expect(await barriers(seller)).toEqual([]);
      });
      await shows(seller, "saved at the exchange's portal");
      await register();
      const product = await continueSelling(seller);
      await shows(seller, /Your request has been sent to.*assessor/);
      await openPage(assessor, "#/assessments");
      await assessor
        .getByRole("row", { name: /Roads/ })
        .getByRole("link", { name: "Assess the data" })
        .click();
      await shows(assessor, "We request an assessment of this data: compliance.");
      await follow(assessor, "Compliance");
      await attach(assessor, "report.txt");
      await reviewAndSign(assessor);
      await shows(seller, "You sign it together with the listing");
      await register();
      await openPage(seller, "#/tasks");
      await seller.getByRole("link", { name: "Complete the compliance assessment" }).waitFor();
      await continueSelling(seller);
      await signFromInbox(exchange);
      await seller.getByRole("row", { name: /Roads.*1,000\.00/ }).waitFor();

      await annotate(JSON.stringify(efforts));
      const signatures = Object.entries(efforts).map(([member, effort]) => [member, effort.signatures]);
      expect(Object.fromEntries(signatures)).toEqual({
        provider: 3,
        registrar: 4,
        assessor: 1,
        "exchange-a": 1,
      });
      await follow(seller, "Roads");
      await seller.getByText("terms.txt").or(seller.getByText("No resale.")).first().waitFor();
      expect(run("buyer", `show attestation/${product}/compliance/1`)).toContain("assessor");
    });

    async function startWithPortal() {
      start();
      run("exchange-a", "key new portal --usage system");
      run("exchange-a", "submit key add portal");
      const portal = await startPortal(market);
      onTestFinished(portal.stop);
      return portal;
    }

    test("begins on one device and lists on others, which ask only for the confidential shares", async () => {
      const portal = await startWithPortal();
      const sent: string[] = [];
      const { page: first } = await signIn("provider");
      first.on("request", (one) => one.url().includes("/saved-sales/") && sent.push(one.postData() ?? ""));
      const asset = await applyToSell(first, "Roads", async () => {
        await fillProduct(first, "Traffic index");
        await fillOffer(first, "1000");
        await addPayee(first, market.oid("vendor-b"), 37);
      });
      await shows(first, "saved at the exchange's portal");
      expect(sent.join()).toContain(market.oid("vendor-b"));
      expect(sent.join()).not.toMatch(/"(37|63)\\"/);
      certify(asset);
      const product = certify(await continueSelling(first));
      await first.context().close();

      const { page: second } = await signIn("provider", { locale: "zh-CN" });
      await second.setViewportSize({ width: 390, height: 800 });
      await portal.stop();
      await openPage(second, `#/sell/${product}`);
      await shows(second, "门户暂不可用，无法载入");
      await portal.start();
      await openPage(second, "#/tasks");
      await follow(second, "挂牌");
      await shows(second, "保密的分成比例只保存在当初填写的浏览器中");
      const shares = second.getByLabel("份额", { exact: true });
      expect(await shares.nth(1).inputValue()).toBe("");
      const effort = await measureFromNow(second);
      await shares.nth(0).fill("63");
      await shares.nth(1).fill("37");
      expect(await barriers(second)).toEqual([]);
      if (screenshots)
        await second.screenshot({ path: join(screenshots, "other-device.png"), fullPage: true });
      await reviewAndSign(second);
      await cosign(second, "vendor-b", "exchange-a");
      await second.getByRole("row", { name: /Traffic index.*1,000\.00/ }).waitFor();
      expect(effort).toMatchObject({ fields: 2, files: 0, signatures: 1 });
      await follow(second, "Traffic index");
      await second
        .getByText("terms.txt")
        .or(second.getByText("Terms", { exact: true }))
        .first()
        .waitFor();
    });

    test("hands an application that only its browser has to the portal, as after release 0.5.0", async () => {
      await startWithPortal();
      const { page: first } = await signIn("provider");
      await first.route("**/v1/saved-sales/*", (route) => route.abort());
      const asset = await applyToSell(first, "Roads", async () => {
        await fillProduct(first, "Traffic index");
        await fillOffer(first, "1000");
      });
      await shows(first, "saved in this browser only");
      certify(asset);
      await openPage(first, "#/products");
      await first.unrouteAll();
      await openPage(first, "#/tasks");
      await first.getByRole("link", { name: "Register the product" }).waitFor();

      const { page: second } = await signIn("provider");
      await openPage(second, "#/tasks");
      await follow(second, "Register the product");
      await shows(second, "saved on another device");
      expect(await second.getByLabel("Product name").inputValue()).toBe("Traffic index");
      await second.getByRole("button", { name: "Discard the entries" }).click();
      await shows(second, "There are no saved entries");
    });

    test("without a portal, resumes after a sign-out and asks again in another browser, from registration to withdrawal", async () => {
      start();
      const { page } = await signIn("provider");
      const asset = await applyToSell(page, "Roads", async () => {
        await fillProduct(page, "Traffic index");
        await page.getByLabel("Pricing unit").selectOption("month");
        await page.getByLabel("Price per month").waitFor();
        await fillOffer(page, "1000");
        await page.getByLabel("Text of the product page").fill("Congestion by road");
        await page.getByLabel("Keep the terms confidential").check();
        await page.getByLabel("Connector address").fill("ftp://data");
        await reviewForm(page);
        await shows(page, "Enter an HTTPS address");
        await page.getByLabel("Connector address").fill("");
      });
      await openPage(page, "#/sell");
      await page.getByLabel("Data file").setInputFiles(textFile("copy.csv", "Roads"));
      await shows(page, "has already submitted this file");
      await follow(page, "Roads");
      await shows(page, /a registrar to accept the application\. Due by \d+\sMarch\s2026/);
      run("registrar", `submit certify notice ${asset}`);
      await shows(page, /Open for objections until \d+\sMarch\s2026/);
      await page.getByRole("button", { name: "Sign out" }).click();
      await page.getByRole("link", { name: "Sign in" }).first().click();
      advance();
      issue(asset, "@provider=1000000");

      const elsewhere = await signIn("provider");
      await elsewhere.go(`#/sell/${asset}`);
      await shows(elsewhere.page, "There are no saved entries");
      expect(await elsewhere.page.getByLabel("Price per file").inputValue()).toBe("");
      await elsewhere.page.context().close();

      await submitKeys(page, [join(market.directory, "homes/provider/keys/cdo.pem")]);
      await page.waitForURL(({ hash }) => !hash.startsWith("#/sign-in"));
      const product = await continueSelling(page, "data");
      certify(product, "@provider=400000,@vendor-b=600000");
      await continueSelling(page, "products");
      await shows(page, /vendor-b.* must sign by/);
      const exchange = await signIn("exchange-a");
      await exchange.go(`#/inbox/${await pendingRequest(page)}`);
      await exchange.press("Decline");
      await exchange.page.getByLabel("Reason").fill("Underpriced");
      await exchange.page.locator("main form [type=submit]").click();
      await shows(page, "exchange-a declined the request");
      await shows(page, "Reason: Underpriced");
      await page.getByLabel("Exchange fee").fill("3");
      await shows(page, /388\.00/);
      expect(await page.getByLabel("Publish the terms").isChecked()).toBe(false);
      expect(await barriers(page)).toEqual([]);
      await reviewAndSign(page);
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
      await openForm("Delist", "ends this listing");
      await reviewAndSign(exchange.page);
      await exchange.page.getByRole("row", { name: /delisted/i }).waitFor();
    });

    test("follows an application through a second signature, an objection and a refusal", async () => {
      start();
      const { page } = await signIn("provider", { keys: ["cdo"] });
      const asset = await registerData(page, "Grid load", () => page.getByLabel(/grade/i).fill("5"));
      run("provider", `approval give ${await pendingRequest(page)}`);
      run("registrar", `submit certify notice ${asset}`);
      run("buyer", `submit objection open ${asset} --ground ownership --note Ours`);
      await reloadApp(page);
      await shows(page, /registrar to .* objection\. Due by/);
      await page.locator(".banner a[href$='/reply_objection']").waitFor();
      run("registrar", `submit certify refuse ${asset} --reason rights --note Unproven`);
      await reloadApp(page);
      await shows(page, /Reason: rights · Unproven/i);
      await follow(page, "Apply again");
      await page.getByLabel("Data file").waitFor();
    });

    test("derives from licensed and purchased sources, and prefills their royalties", async () => {
      start();
      const weather = certifiedAsset("vendor-b", "Weather", 3);
      agreed(
        ["vendor-b", "provider"],
        `licence grant ${weather} --licensee @provider --acts derive --purposes research --through 2027-12-31 --royalty-ppm 100000`,
      );
      const roads = certifiedAsset("provider", "Roads");
      const { page } = await signIn("provider");
      const product = await makeProduct(page, roads, "Forecast", async () => {
        await page.getByRole("button", { name: "Add: Source" }).click();
        await page.getByLabel("Source 2", { exact: true }).selectOption(weather);
        await shows(page, /requires at least 10\s?%/);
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

      await page.getByLabel("Offer free of charge").check();
      await page.locator(".split-preview p", { hasText: /Weather.*1,000\.00/ }).waitFor();
      await page.getByLabel("Royalty for Weather").fill("9");
      await reviewForm(page);
      await shows(page, /Choose a file/);
      await page.locator(".field-error", { hasText: /at least 10\s?%/ }).waitFor();
      await page.getByLabel("Royalty for Weather").fill("10");
      await page.getByLabel("Exchange fee").fill("0");
      await page.getByLabel("Text of the product page").fill("Hourly forecast");
      await page.getByLabel("Terms of sale").setInputFiles(textFile("terms.txt", "Terms"));
      await reviewAndSign(page);
      await cosign(page, "exchange-a");
      const listing = idIn(await page.getByRole("link", { name: "Manage" }).getAttribute("href"), "ls");

      const order = idIn(
        run("buyer", `submit order place ${listing} --purpose traffic-planning --through 2026-11-30`),
        "or",
      );
      run("provider", `submit order accept ${order}`);
      const request = agreed(
        ["provider", "buyer", "exchange-a"],
        `contract sign ${order} --acts derive --through 2027-12-31 --instalment 0@2026-11-30 --text file.txt --acceptance-days 5 --forum @arbitrator`,
      );

      const contract = request.replace("ap-", "ct-");
      run("provider", `submit delivery start ${contract} --provider-process out --consumer-process in`);
      run("provider", `submit delivery complete ${contract} --content file.txt`);
      run("buyer", `submit acceptance accept ${contract}`);

      const buyer = await signIn("buyer");
      await buyer.go("#/sell?stage=product");
      await buyer.page.getByLabel("Source 1", { exact: true }).selectOption(product);
      await shows(buyer.page, "reveals that you bought a licence");
      expect(await buyer.page.getByLabel("Royalty for Weather").inputValue()).toBe("10");
      await makeProduct(buyer.page, "?stage=product", "Routes");
    });

    test("lists important data in Chinese under rules 1, where the listing travels as a file", async () => {
      start("--rules", "1");
      const { page } = await signIn("provider", { locale: "zh-CN" });
      const asset = await applyToSell(page, "道路数据", async () => {
        await page.getByLabel(/级/).first().fill("5");
        await fillProduct(page, "交通指数");
        await fillOffer(page, "500");
      });
      certify(asset);
      certify(await continueSelling(page, "data"));
      await resume(page, "products", "挂牌");
      const [download] = await Promise.all([
        page.waitForEvent("download"),
        page.locator(".confirmation .primary").click(),
      ]);
      await download.saveAs(join(market.directory, "listing.json"));
      run("exchange-a", "sign listing.json");
      run("exchange-a", "submit listing.json");
      await reloadApp(page);
      await page.getByRole("row", { name: /交通指数.*500\.00/ }).waitFor();
    });
  },
);
