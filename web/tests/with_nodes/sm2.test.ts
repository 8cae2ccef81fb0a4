// A company that has only SM2 keys joins, and buys from members with Ed25519 keys.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, inject, onTestFinished, test } from "vitest";
import { program, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { openMarket, startConnector } from "../../../sdk/js/tests/connector/provider.ts";
import { newSm2Pem } from "../../../sdk/js/tests/openssl.ts";
import { barriers, chromiumPath, slowMachineMs, startBrowser, waitMs } from "../browser.ts";
import { approve, fillApplication, firstSignIn, saveBackup, sendApplication } from "./joining.ts";
import { data, downloadData, follow, listProduct } from "./newcomer.ts";
import { connectApp, newPerson } from "./people.ts";
import { startPortal } from "./portal.ts";
import { findProduct, submitOrder } from "./shopping.ts";
import { confirm, openFromInbox } from "./signing.ts";
import { openDocument } from "./talking.ts";
import { attach, completeTask, openPage, review } from "./tasks.ts";

const { CIRCULA_SCREENSHOTS: screenshots } = process.env;
const applicant = { oid: "91310000MA1FL5HN02", name: "Harbour Freight", email: "li@example.com" };

async function inspect(page: Page, name: string): Promise<void> {
  expect(await barriers(page)).toEqual([]);
  if (screenshots) await page.screenshot({ path: join(screenshots, `sm2-${name}.png`), fullPage: true });
}

test.skipIf(!program || !chromiumPath)(
  "a deal with both schemes, from joining to the download (needs chromium and CIRCULA_BIN)",
  { timeout: 3 * slowMachineMs },
  async () => {
    const market = openMarket();
    onTestFinished(market.end);
    listProduct(market, "Berths");
    onTestFinished((await startPortal(market)).stop);
    onTestFinished((await startConnector(market, "provider")).stop);
    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    const policy = join(market.directory, "policy.txt");
    const errors: string[] = [];
    const signIn = async (member: string) =>
      (await newPerson(browser, market, member, (text) => errors.push(text))).page;
    const exchange = await signIn("exchange-a");
    const seller = await signIn("provider");
    const context = await browser.newContext({ locale: "en-GB" });
    context.setDefaultTimeout(waitMs);
    context.on("weberror", (fault) => errors.push(fault.error().message));
    const buyer = await context.newPage();

    await buyer.goto(inject("app"));
    await connectApp(buyer, market.url, policy);
    await follow(buyer, /^Apply to join$/);
    await fillApplication(buyer, applicant);
    await buyer.getByText(/^(Advanced settings|高级设置)$/).click();
    await buyer.getByRole("radio", { name: /^SM2/ }).check();
    await inspect(buyer, "application");
    const backup = await saveBackup(buyer, market.directory);
    await sendApplication(buyer);
    await approve(exchange, applicant.name);
    // The reload discards the keys, so that they come from the backup.
    await buyer.reload();
    await openPage(buyer, "#/sign-in");
    await firstSignIn(buyer, backup);

    await openPage(buyer, "#/settings/keys");
    await expect.poll(() => buyer.getByRole("cell", { name: "SM2" }).count(), { timeout: waitMs }).toBe(3);
    await inspect(buyer, "keys");
    await openPage(buyer, `#/object/key/${/Public key: (\w+)/.exec(readFileSync(backup, "utf8"))?.[1]}`);
    await buyer.getByRole("definition").getByText("SM2").first().waitFor();
    await inspect(buyer, "key");

    market.write("openssl.pem", newSm2Pem());
    await openPage(buyer, "#/new/key%20add?add.usage=system");
    await buyer.getByLabel("New key file").setInputFiles(join(market.directory, "openssl.pem"));
    await buyer.getByText("openssl.pem").waitFor();
    await review(buyer);
    await confirm(buyer);

    market.submit(
      "bank",
      `funds-in ${applicant.oid} --exchange @exchange-a --amount 10000.00 --reference T-1 --value-date 2026-06-01`,
    );
    await findProduct(buyer, "Berths");
    await follow(buyer, /^Order$/);
    await buyer.getByLabel("Purpose", { exact: true }).selectOption("research");
    const deal = await submitOrder(buyer);
    await completeTask(seller, "answer_order", (page) => attach(page, "contract.txt"));
    // The buyer is not the last to sign, so the inbox stores its signature.
    await openFromInbox(buyer);
    expect(await openDocument(buyer, "contract.txt")).toBe("contract.txt");
    await confirm(buyer);
    await openFromInbox(exchange);
    await confirm(exchange);
    const [download] = await Promise.all([
      exchange.waitForEvent("download"),
      exchange.getByRole("button", { name: "Download receipt" }).first().click(),
    ]);
    const receipt = await download.path();

    await openPage(buyer, deal);
    expect(await downloadData(buyer)).toBe(data);

    expect(readFileSync(receipt, "utf8")).toContain("circula-receipt-2");
    await buyer.goto(inject("verifier"));
    await buyer.setInputFiles("input[type=file]", [receipt, policy]);
    await buyer.locator(".finding", { hasText: "The ledger accepted" }).waitFor();
    expect(errors).toEqual([]);
  },
);

test.skipIf(!program || !chromiumPath)(
  "an application under rules 3 offers no choice of scheme (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  async () => {
    const market = rehearse("--rules", "3");
    onTestFinished(market.end);
    onTestFinished((await startPortal(market)).stop);
    const browser = await startBrowser();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ locale: "en-GB" });
    page.setDefaultTimeout(waitMs);
    await page.goto(inject("app"));
    await connectApp(page, market.url, join(market.directory, "policy.txt"));
    await follow(page, /^Apply to join$/);
    await page.reload({ waitUntil: "networkidle" });
    await fillApplication(page, applicant);
    expect(await page.locator("main form").innerText()).not.toContain("SM2");
  },
);
