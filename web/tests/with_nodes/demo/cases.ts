import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { bundlesIn } from "../../../../sdk/js/src/proof/bundle_file.ts";
import { barriers } from "../../browser.ts";
import { demo, open } from "./fixture.ts";

/** This dataset has reported deals, a derived asset that pays royalties, a refund and a guarantee. */
const dataset = "Container dwell times";

async function openMoney(member: string, name = dataset): Promise<Page> {
  const page = await open(demo.link(member), "en-GB");
  await page.waitForURL((url) => !url.hash.startsWith("#/sign-in"));
  await page.goto(new URL(`#/case/${name}?tab=money`, page.url()).href);
  await page.getByRole("heading", { level: 1, name }).waitFor();
  return page;
}

async function amounts(page: Page, selector: string): Promise<bigint[]> {
  return (await page.locator(selector).allInnerTexts()).map((text) => BigInt(text.replace(/\D/g, "")));
}

export default function tests(): void {
  test("a case accounts for its sales, refunds and guarantees, and its file proves them", async () => {
    const page = await openMoney("regulator");
    const [atExchanges = 0n, reported = 0n, refunds = 0n] = await amounts(page, ".key-value:visible");
    const sales = atExchanges + reported;
    expect(refunds).toBeGreaterThan(0n);
    // The figures come from the sales, and the table's totals from their splits.
    expect(await amounts(page, "tfoot .figures")).toEqual([sales, refunds, 0n, sales - refunds]);
    await page.getByRole("row", { name: /^Guarantee 1\sJul\s2023 .*Xingjia.*Linxiu.* 90,000.00$/ }).waitFor();
    await page.getByText("The Guarantees column totals zero").waitFor();
    expect(await page.getByText("Omitted from this page").count()).toBe(0);
    await page.locator(".proof-matches").waitFor();
    expect(await barriers(page)).toEqual([]);

    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download case file" }).click(),
    ]);
    const file = join(demo.directory, "case.proofs.json");
    const [name, bytes] = [download.suggestedFilename(), readFileSync(await download.path())];
    // A case with documents is an archive.
    const proofs = name.endsWith(".zip") ? unzipSync(bytes)[name.replace(".zip", ".proofs.json")] : bytes;
    writeFileSync(file, proofs ?? "");
    expect(JSON.parse(demo.run("regulator", "verify", file, "--json")).verified).toBe(true);
    const subjects = bundlesIn(readFileSync(file, "utf8"))
      .map((bundle) => JSON.parse(bundle).subject)
      .join("\n");
    for (const key of [
      /^agreement\/\w+\/1$/m,
      /^contract\//m,
      /^event\/\w+$/m,
      /^event\/\w+\/0\.0$/m,
      /^income\//m,
    ])
      expect(subjects).toMatch(key);
  });

  test("a case includes indirectly derived assets, and their agreements", async () => {
    const page = await openMoney("regulator", "Mall visitor counts");
    const [atExchanges = 0n, reported = 0n] = await amounts(page, ".key-value:visible");
    expect(atExchanges).toBeGreaterThan(0n);
    expect((await amounts(page, "tfoot .figures"))[0]).toBe(atExchanges + reported);
    await page.getByRole("link", { name: "Contracts" }).click();
    await page
      .getByRole("row", { name: /^Consumer demand index/ })
      .getByRole("link", { name: "Version 1" })
      .click();
    await page.getByRole("heading", { level: 1, name: "Consumer demand index" }).waitFor();
  });

  test("an altered guarantee payment does not match its proof", async () => {
    const page = await openMoney("regulator");
    await page.route("**/v1/records/*", async (route) => {
      const body = await (await route.fetch()).text();
      await route.fulfill({ body: body.replaceAll('9000000"', '8000000"'), contentType: "application/json" });
    });
    await page.reload();
    await page.getByText("Does not match its proof").waitFor();
  });

  test("a member sees its own guarantee payments, and is told what the case omits", async () => {
    const payee = await openMoney("vendor-b");
    await payee.getByRole("row", { name: /^Guarantee 1\sJul\s2023 .* 90,000.00$/ }).waitFor();
    const stranger = await openMoney("buyer");
    await stranger.getByText("Contracts to which you are not a party").waitFor();
    await stranger.getByText("Guarantee periods that you may not read in full: 9.").waitFor();
    await stranger.getByText("No sales, refunds or guarantee payments to show").waitFor();
  });
}
