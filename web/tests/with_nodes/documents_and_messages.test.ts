// A product is registered, assessed, sold at an agreed price and disputed, through a portal. Each test continues from the previous one.
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { toHex } from "circula";
import { strFromU8, unzipSync } from "fflate";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { newPerson, type PersonOptions } from "./people.ts";
import { startPortal, type TestPortal } from "./portal.ts";
import { fillOffer, makeProduct, registerData, reviewAndSign, textFile } from "./selling.ts";
import { orderProduct } from "./shopping.ts";
import { confirm, openFromInbox, signFromInbox } from "./signing.ts";
import {
  acceptPrice,
  enquire,
  messageBox,
  offerPrice,
  openDocument,
  openThread,
  sendButton,
  sendMessage,
  thread,
} from "./talking.ts";
import { acceptOnly, attach, completeTask, openPage, openTask, review } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const sellerOid = "91350100M000100Y43";

const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
const field = (page: Page, label: string | RegExp) => page.getByLabel(label, { exact: true });
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const follow = (page: Page, name: string) =>
  page.locator("main").getByRole("link", { name, exact: true }).first().click();
const shows = (page: Page, text: string | RegExp) => page.locator("main").getByText(text).first().waitFor();

async function saved(page: Page, button: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return download.path();
}

/** Checks accessibility, and that the page fits a phone. */
async function inspect(page: Page, name: string): Promise<void> {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    const overflow = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    await expect.poll(overflow, { message: name, timeout: waitMs }).toBeLessThanOrEqual(0);
    if (screenshots)
      await page.screenshot({ path: join(screenshots, `${name}.${width}.png`), fullPage: true });
  }
  expect(await barriers(page), name).toEqual([]);
}

describe.skipIf(!program || !chromiumPath)(
  "documents and messages (needs CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let portal: TestPortal;
    let browser: Browser;
    let seller: Page;
    let buyer: Page;
    let exchange: Page;
    let visitor: Page;
    let asset: string;
    let product: string;
    let deal: string;
    let contract: string;
    const errors: string[] = [];
    const contractText = "第一条 Delivery\n  <script>alert(1)</script>";
    const signIn = async (member: string, options?: PersonOptions) =>
      (await newPerson(browser, market, member, (error) => errors.push(error), options)).page;
    const run = (member: string, line: string) => market.run(...line.split(" "), "--home", `homes/${member}`);
    // The signing summary on stderr precedes the JSON.
    const submit = (member: string, line: string): string =>
      JSON.parse(/^\{.*/ms.exec(run(member, `${line} --yes --json`))?.[0] ?? "").id;
    const storedFiles = () =>
      readdirSync(join(market.directory, "homes/exchange-a/portal/files")).filter((name) =>
        /^[0-9a-f]{64}$/.test(name),
      );
    const total = async () => {
      await openPage(buyer, deal);
      return buyer
        .locator(".facts > div", { has: buyer.getByText("Total", { exact: true }) })
        .locator("dd")
        .innerText();
    };

    /** A portal covers the filings of only those members that its operator has admitted. */
    function admitSeller(): void {
      const organisation = `--name Transport --oid ${sellerOid} --kind provider`;
      run("seller", `org init ${organisation}`);
      run(
        "seller",
        `context set --node ${market.url} --chain ${toHex(market.chainId)} --trust ../../policy.txt --clock scripted`,
      );
      const { key, possession } = JSON.parse(
        run("seller", `key show officer --possession ${sellerOid} --json`),
      );
      submit(
        "exchange-a",
        `submit org register ${organisation} --first-key ${key} --possession ${possession}`,
      );
      for (const usage of ["cdo", "finance"]) submit("seller", `submit key add ${usage}`);
    }

    function certify(id: string): void {
      submit("registrar", `submit certify notice ${id}`);
      submit("registrar", `submit certify issue ${id} --through 2028-12-31 --holders ${sellerOid}=1000000`);
    }

    beforeAll(async () => {
      market = rehearse("--clock", "scripted", "--time", "2026-06-01T09:00:00+08:00");
      run("exchange-a", "decide parameter compliance-required on -o switch.json");
      run("exchange-a", "sign switch.json --submit --yes");
      submit("regulator", "submit attest credential @assessor --for compliance --document policy.txt");
      admitSeller();
      portal = await startPortal(market);
      browser = await startBrowser();
      seller = await signIn("seller");
      buyer = await signIn("buyer");
      exchange = await signIn("exchange-a", { locale: "zh-CN" });
      visitor = await (await browser.newContext({ locale: "en-GB" })).newPage();
      await visitor.goto(market.url);
    }, slowMachineMs);
    afterEach(() => expect(errors.splice(0)).toEqual([]));
    afterAll(async () => {
      await browser?.close();
      await portal?.stop();
      market?.end();
    }, slowMachineMs);

    test("data and salt files are never uploaded, but salted evidence is", async () => {
      const uploads: string[] = [];
      seller.on("request", (request) => {
        const { pathname } = new URL(request.url());
        if (request.method() === "POST" && pathname === "/v1/documents")
          uploads.push(decodeURIComponent(request.headers()["circula-file-name"] ?? ""));
      });
      const personal = await registerData(seller, "Card trips", async () => {
        await seller.locator(".stepper li", { hasText: "Get a compliance assessment" }).waitFor();
        await shows(seller, "The file stays on your computer");
        await field(seller, "Personal information").selectOption("personal");
        await saved(seller, "Create and download");
        await field(seller, "Legal ground").selectOption("consent");
        await field(seller, /persons$/i).fill("60");
        await field(seller, /purposes 1$/i).selectOption("traffic-planning");
        await field(seller, "Evidence").setInputFiles(textFile("consents.csv", "consents"));
        await saved(seller, "Create and download");
      });
      expect(uploads).toEqual(["consents.csv"]);
      expect(storedFiles()).toEqual([sha256("consents")]);

      await openPage(seller, `#/object/filing/${personal}/basis`);
      expect(await openDocument(seller, "consents.csv")).toBe("consents");
    });

    test("a process description is restricted by default, and the registrar reads it and asks about it", async () => {
      asset = submit("seller", "submit asset --title Roads --content policy.txt");
      certify(asset);
      product = await makeProduct(seller, asset, "Congestion", async () => {
        await shows(seller, "This record is public, but by default only the parties");
        expect(await field(seller, "Only the parties and their supervisors").isChecked()).toBe(true);
        await inspect(seller, "product-form");
      });
      await openPage(visitor, `#/title/${product}`);
      await shows(visitor, "Only for the parties and their supervisors");

      const registrar = await signIn("registrar");
      await openPage(registrar, "#/tasks");
      await registrar.locator(`a[href^='#/tasks/${product}/']`).first().click();
      expect(await openDocument(registrar, "process.txt")).toBe("Congestion");
      await sendMessage(registrar, "Which roads does it cover?");
      await inspect(registrar, "registrar-task");
      await shows(seller, "Which roads does it cover?");
      await registrar.context().close();
      certify(product);
    });

    test("the seller requests an assessment, and the assessor gets from the thread to the form", async () => {
      await openPage(seller, "#/assessments?tab=assessors");
      await field(seller, "Data to assess").selectOption(product);
      const listed = await seller.getByRole("link", { name: "Request an assessment" }).getAttribute("href");
      expect(listed).toContain(`#/messages/${product}.${market.oid("assessor")}`);
      await inspect(seller, "assessors");

      await openPage(seller, `#/sell/${product}`);
      await seller.getByRole("link", { name: "Request an assessment" }).waitFor();
      await inspect(seller, "application");
      await follow(seller, "Request an assessment");
      await sendButton(thread(seller)).click();
      await seller.getByRole("log").getByText("We request an assessment of this data: compliance.").waitFor();

      const assessor = await signIn("assessor");
      await openThread(assessor, "Congestion");
      await assessor.getByRole("link", { name: "Compliance", exact: true }).waitFor();
      await inspect(assessor, "assessor-thread");
      await follow(assessor, "Compliance");
      await attach(assessor, "report.txt");
      expect(await field(assessor, "Anybody").isChecked()).toBe(true);
      await reviewAndSign(assessor);
      await assessor.context().close();
      // The queue shows the report only as part of the listing, but a notice links to it.
      await openPage(seller, `#/inbox/${/ap-\w{26}/.exec(run("seller", "tasks --json"))?.[0]}`);
      await confirm(seller);
      await openPage(visitor, `#/object/attestation/${product}/compliance/1`);
      expect(await openDocument(visitor, "report.txt")).toBe("report.txt");
    });

    test("the signer of a draft file opens its terms, and anybody does once they are listed", async () => {
      const terms = {
        rounding: "largest_remainder",
        steps: [{ split: { payees: [{ party: sellerOid, share_ppm: 1_000_000 }] } }],
      };
      writeFileSync(
        join(market.directory, "split.json"),
        JSON.stringify({ register: { version: 1, product, currency: "CNY", terms } }),
      );
      submit("seller", "submit agreement split.json");
      await openPage(seller, `#/sell/${product}`);
      await field(seller, "Text of the product page").fill("Hourly congestion");
      await field(seller, "Category").selectOption("transport");
      await fillOffer(seller, "1000");
      await review(seller);
      await seller.getByText("Other ways to sign").click();
      const draft = await saved(seller, "Download draft");

      await openPage(exchange, "#/draft");
      await exchange.locator("main input[accept='.json']").setInputFiles(draft);
      expect(await openDocument(exchange, "terms.txt")).toBe("Terms");
      await confirm(seller);
      await signFromInbox(exchange);

      await openPage(visitor, "#/catalogue");
      await follow(visitor, "Congestion");
      expect(await openDocument(visitor, "terms.txt")).toBe("Terms");
    });

    test("an enquiry is counted until it is read, its text stays text, and a reply has an attachment", async () => {
      const question = "<b>Is there</b> a sample?";
      await enquire(buyer, "Congestion", question);
      await inspect(buyer, "listing");
      await openPage(seller, "#/messages");
      const count = seller.locator(".account a[href='#/messages'] .badge");
      expect(await count.innerText()).toBe("1");
      await seller.locator("tr", { hasText: /Enquiry.*1 unread.*Congestion/ }).waitFor();
      await inspect(seller, "threads");
      await openThread(seller);
      await shows(seller, question);
      await count.waitFor({ state: "detached" });
      await field(seller, "Attach a file").setInputFiles(textFile(".sample.html", "<h1>Sample</h1>"));
      await sendMessage(seller, "Here is one.");
      expect(await openDocument(buyer, "_sample.html")).toBe("<h1>Sample</h1>");
    });

    test("a message survives an outage, and is not repeated when only its response was lost", async () => {
      const panel = thread(buyer);
      await portal.stop();
      await messageBox(panel).fill("Thank you.");
      await sendButton(panel).click();
      await panel.locator(".composer").getByText("The portal is unavailable").waitFor();
      await portal.start();
      await buyer.route(`${portal.url}/v1/threads/*`, async (route) => {
        if (route.request().method() !== "POST") return route.fallback();
        await route.fetch();
        await route.abort();
      });
      await sendButton(panel).click();
      await panel.getByRole("log").getByText("Thank you.").waitFor();
      await buyer.unrouteAll({ behavior: "wait" });
      expect(await messageBox(panel).inputValue()).toBe("Thank you.");
      await sendButton(panel).click();
      await expect.poll(() => messageBox(panel).inputValue(), { timeout: waitMs }).toBe("");
      await sendMessage(buyer, "We will order.");
      expect(await panel.getByRole("log").getByText("Thank you.").count()).toBe(1);
    });

    test("the two sides agree another price, and the contract form requires it", async () => {
      deal = await orderProduct(buyer, "Congestion");
      await offerPrice(buyer, "700");
      await openTask(seller, "answer_order");
      await seller.getByRole("button", { name: /^Accept 700\.00/ }).waitFor();
      await offerPrice(seller, "800");
      await acceptOnly(seller);
      await review(seller);
      await confirm(seller);
      await acceptPrice(buyer);
      await shows(buyer, /It replaces the order's total of 1,000\.00/);
      await inspect(buyer, "order");

      await openTask(seller, "sign_contract");
      const amount = seller.locator("main form").getByLabel(/^Amount/);
      expect(await amount.inputValue()).toBe("800.00");
      await amount.fill("900");
      await seller
        .locator("main form input[type=file]")
        .setInputFiles(textFile("contract.txt", contractText));
      await review(seller);
      await shows(seller, /The milestones total 900\.00.CNY, but the agreed price is 800\.00/);
      await amount.fill("1000");
      await review(seller);
      await shows(seller, "This is not the agreed price");
      await press(seller, "Back");
      await amount.fill("800");
      await review(seller);
      await shows(seller, /^Price: 800\.00/);
      await inspect(seller, "own-review");
      await confirm(seller);
    });

    test("a signer reads the contract, and a file that differs from the signed digest is refused", async () => {
      const forged = "Another contract";
      const downloads: string[] = [];
      buyer.on("download", (download) => downloads.push(download.suggestedFilename()));
      await openFromInbox(buyer);
      await buyer.route(`${portal.url}/v1/documents/*`, async (route) =>
        route.fulfill({ response: await route.fetch(), body: forged }),
      );
      await press(buyer, "contract.txt");
      await shows(buyer, "The portal's file does not match its digest, and was not saved");
      await buyer.unrouteAll({ behavior: "wait" });

      // The portal now names the forged file's own digest.
      await buyer.route(`${portal.url}/v1/documents?*`, async (route) => {
        const response = await route.fetch();
        await route.fulfill({
          response,
          body: (await response.text()).replace(sha256(contractText), sha256(forged)),
        });
      });
      await openFromInbox(buyer);
      await shows(buyer, "Not available through the portal");
      await buyer.unrouteAll({ behavior: "wait" });

      await openFromInbox(buyer);
      expect(await openDocument(buyer, "contract.txt")).toBe(contractText);
      expect(downloads).toEqual(["contract.txt"]);
      await press(buyer, "Read here");
      expect(await buyer.locator(".document-text").innerText()).toBe(contractText);
    });

    test("each signer confirms the contract and its amendment once", async () => {
      await buyer.locator(".payment-total", { hasText: "800.00" }).waitFor();
      await buyer.getByText("Signed records").click();
      await shows(buyer, /Amend contract .* to a total of .*800\.00.CNY/);
      await inspect(buyer, "request");
      await confirm(buyer);
      await openFromInbox(exchange);
      await shows(exchange, /^成交价：800\.00/);
      await press(exchange, "在线阅读");
      await exchange.locator(".document-text").waitFor();
      await inspect(exchange, "request-zh");
      await confirm(exchange);
      expect(await total()).toMatch(/^800\.00/);
      expect(await openDocument(buyer, "contract.txt")).toBe(contractText);
      contract = /ct-\w{26}/.exec(run("buyer", "tasks --json"))?.[0] ?? "";
    });

    test("a price agreed after the contract leads to a prefilled amendment", async () => {
      await offerPrice(buyer, "750");
      await openPage(seller, deal);
      await acceptPrice(seller);
      await openTask(buyer, "hold");
      await shows(buyer, /The contract is for 800\.00.CNY, but the agreed price is 750\.00/);
      await follow(seller, "Amend to the agreed price");
      await reviewAndSign(seller);
      await openPage(exchange, deal);
      await exchange.getByRole("link", { name: "查看变更请求" }).waitFor();
      await inspect(exchange, "deal-zh");
      await follow(exchange, "查看变更请求");
      await confirm(exchange);
      await signFromInbox(buyer);
      expect(await total()).toMatch(/^750\.00/);
      const steps = (await buyer.locator(".timeline").innerText()).match(/[\d,]+\.00/g);
      expect(steps).toEqual(["750.00", "800.00", "1,000.00", "1,000.00"]);
    });

    test("a failed upload signs nothing until the user retries or goes on, and the file can follow later", async () => {
      submit(
        "bank",
        "submit funds-in @buyer --exchange @exchange-a --amount 750.00 --reference T-1 --value-date 2026-05-31",
      );
      submit("buyer", `submit hold place ${contract} --milestone 1 --through 2026-11-30`);
      await completeTask(seller, "deliver");
      await completeTask(seller, "finish");
      expect(storedFiles()).not.toContain(sha256("delivery.csv"));

      await openPage(buyer, deal);
      await follow(buyer, "Open a dispute");
      await buyer.getByRole("combobox", { name: /^Ground/ }).selectOption("quality");
      await buyer.getByLabel(/^Price/).fill("0");
      const evidence = buyer.locator("main form input[type=file]");
      await evidence.setInputFiles(textFile("scan.pdf", "x".repeat(20 * 2 ** 20 + 1)));
      await review(buyer);
      await press(buyer, "Sign and submit");
      await shows(buyer, "The file exceeds the portal's limit of 20 MiB");
      await inspect(buyer, "upload-failed");
      await press(buyer, "Back");
      await attach(buyer, "tests.pdf");
      await review(buyer);
      await portal.stop();
      await press(buyer, "Sign and submit");
      await shows(buyer, "The portal is unavailable");
      expect(run("seller", "tasks --json")).not.toContain("reply_dispute");
      await portal.start();
      await press(buyer, "Retry the upload");
      await shows(buyer, "In dispute");

      await openTask(seller, "reply_dispute");
      await attach(seller, "reply.pdf");
      await review(seller);
      await portal.stop();
      await press(seller, "Sign and submit");
      await press(seller, "Sign without uploading");
      await seller.locator("[data-result=accepted]").waitFor();
      await portal.start();
      await openPage(seller, deal);
      await press(seller, "Upload");
      await field(seller, "Choose file").setInputFiles(textFile("reply.pdf", "Another reply"));
      await shows(seller, "This file does not match the recorded digest, and was not uploaded");
      await inspect(seller, "late-upload");
      await field(seller, "Choose file").setInputFiles(textFile("reply.pdf", "reply.pdf"));
      await seller.getByRole("button", { name: "reply.pdf" }).waitFor();
      expect(storedFiles()).not.toContain(sha256("Another reply"));
    });

    test("the arbitrator reads the evidence and the contract, and writes to both sides", async () => {
      const arbitrator = await signIn("arbitrator");
      await openTask(arbitrator, "rule_dispute");
      for (const name of ["tests.pdf", "reply.pdf"]) expect(await openDocument(arbitrator, name)).toBe(name);
      expect(await openDocument(arbitrator, "contract.txt")).toBe(contractText);
      await sendMessage(arbitrator, "Which rows are wrong?");
      await inspect(arbitrator, "ruling");
      await openPage(buyer, deal);
      await shows(buyer, "Which rows are wrong?");
    });

    test("a request for data that is not listed reaches the exchange", async () => {
      await openPage(buyer, "#/catalogue");
      await buyer.getByRole("link", { name: "Request data" }).click();
      await shows(buyer, "Describe the data that you need");
      await sendMessage(buyer, "We need tide tables.");
      await openPage(exchange, "#/messages");
      await exchange.getByRole("link", { name: "数据需求" }).click();
      await shows(exchange, "We need tide tables.");
    });

    test("a regulator's case file contains the documents", async () => {
      const regulator = await signIn("regulator");
      await openPage(regulator, `#/case/${asset}?tab=documents`);
      await regulator.getByRole("button", { name: "contract.txt" }).waitFor();
      await inspect(regulator, "case");
      const archive = unzipSync(readFileSync(await saved(regulator, "Download case file")));
      const names = Object.keys(archive).map((path) => path.split("/").at(-1));
      expect(names.sort()).toEqual([
        `case-${asset}.proofs.json`,
        "contract.txt",
        "documents.csv",
        "process.txt",
        "reply.pdf",
        "report.txt",
        "terms.txt",
        "tests.pdf",
      ]);
      const path = `documents/${sha256(contractText)}/contract.txt`;
      expect(strFromU8(archive[path] ?? new Uint8Array())).toBe(contractText);
      expect(strFromU8(archive["documents.csv"] ?? new Uint8Array())).toContain(
        `,text,${sha256(contractText)},,stored,${path}`,
      );
    });

    test("a regulatory order from the command line gets its document later, which its regulator makes public", async () => {
      writeFileSync(join(market.directory, "order.txt"), "Freeze");
      const order = `#/regulatory-orders/${submit("regulator", `submit freeze ${asset} --reason Inquiry --document order.txt`)}`;
      await openPage(visitor, order);
      await shows(visitor, "Not uploaded");
      expect(await visitor.getByRole("button", { name: "Upload" }).count()).toBe(0);
      await field(visitor, "Check a file").setInputFiles(textFile("copy.txt", "Freeze"));
      await shows(visitor, "This file matches the document.");

      const regulator = await signIn("regulator");
      await openPage(regulator, order);
      await press(regulator, "Upload");
      await field(regulator, "Anybody").check();
      await field(regulator, "Choose file").setInputFiles(textFile("order.txt", "Freeze"));
      await regulator.getByRole("button", { name: "order.txt" }).waitFor();
      await openPage(visitor, order);
      expect(await openDocument(visitor, "order.txt")).toBe("Freeze");
    });
  },
);
