import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { confidentialSale } from "../../../sdk/js/tests/client/confidential_sale.ts";
import { program, type Rehearsal, rehearse } from "../../../sdk/js/tests/client/rehearsal.ts";
import { chromiumPath, closePages, slowMachineMs, startBrowser } from "../browser.ts";
import { keyFigure } from "../figures.ts";
import { newPerson, signInLink } from "./people.ts";

describe.skipIf(!program || !chromiumPath)(
  "a sale under confidential terms",
  { timeout: slowMachineMs },
  () => {
    let market: Rehearsal;
    let browser: Browser;
    let event: string;

    beforeAll(async () => {
      market = rehearse();
      ({ event } = await confidentialSale(market));
      browser = await startBrowser();
    }, slowMachineMs);
    afterEach(() => closePages(browser));
    afterAll(async () => {
      await browser?.close();
      market?.end();
    }, slowMachineMs);

    test.each([
      ["provider", "720.00", "Other parts of this sale are confidential."],
      ["vendor-b", "81.00", "all amounts match"],
      ["merchant", "99.00", "all amounts match"],
    ])("shows %s its share of %s, recalculated", async (member, share, result) => {
      const errors: string[] = [];
      const link = signInLink(market, member);
      const { page, go } = await newPerson(browser, market, member, (error) => errors.push(error), { link });
      await go(`#/sale/${event}`);
      await keyFigure(page, "Your share", share);
      await page.locator(".proof-matches").waitFor();
      expect(await page.locator("main .banner").innerText()).toContain(result);
      // The rate comes from the confidential terms.
      await page.getByRole("table", { name: "Revenue split" }).getByText("10% of gross").first().waitFor();
      const agreement = page.getByRole("link", { name: "Agreement, version 1" }).first();
      expect(await agreement.getAttribute("href")).toMatch(/^#\/object\/agreement\/ag-\w+\/1$/);
      expect(errors).toEqual([]);
    });
  },
);
