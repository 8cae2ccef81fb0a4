// As the demo's clock advances, orders expire and silence accepts deliveries. No role's pages may then disagree.
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { chromiumPath, slowMachineMs, waitMs } from "../browser.ts";
import { demo, signIn, useDemo, watchLoading } from "./demo/fixture.ts";
import { program } from "./demo.ts";
import { openPage } from "./tasks.ts";

const traders = ["buyer", "provider", "vendor-b", "merchant", "exchange-a"];
const institutions = ["registrar", "bank", "regulator", "arbitrator", "assessor", "department"];
const dealsPerRole = 3;

const hrefs = (page: Page, selector: string) =>
  page.locator(selector).evaluateAll((links) => links.map((link) => link.getAttribute("href") ?? ""));

async function checkQueue(page: Page, show: (address: string) => Promise<void>): Promise<void> {
  await show("#/tasks");
  const count = await page.locator(".key-value").first().innerText();
  const badge = async () => (await page.locator(".menu a[href='#/tasks'] .badge").allInnerTexts())[0] ?? "0";
  await expect.poll(badge, { timeout: waitMs }).toBe(count);
  for (const request of new Set(await hrefs(page, "main tbody a[href^='#/inbox/']"))) {
    await show(request);
    expect(await page.locator(".refusal").allTextContents(), request).not.toContainEqual(
      expect.stringContaining("E_STATE"),
    );
  }
}

async function checkDeals(page: Page, list: string, show: (address: string) => Promise<void>): Promise<void> {
  await show(list);
  const rows = await page
    .locator("main tbody tr")
    .evaluateAll((all) =>
      all.map((row) => [
        row.querySelector("a")?.getAttribute("href") ?? "",
        row.querySelector(".badge")?.textContent,
      ]),
    );
  const ofEachStatus = new Map(rows.map(([address, status]) => [status, address ?? ""]));
  const metered = await hrefs(page, "main tbody tr:has-text('Container tracking') a[href^='#/deal/']");
  for (const address of new Set([...[...ofEachStatus.values()].slice(0, dealsPerRole), ...metered])) {
    await show(address);
    const listed = rows.find(([one]) => one === address)?.[1];
    expect(await page.locator(".page-heading .badge").textContent(), address).toBe(listed);
    const text = await page.locator("main").innerText();
    if (/^Status\s+Active$/m.test(text))
      expect(text, address).not.toMatch(/Licence (is )?not (in force|active)/i);
  }
}

describe.skipIf(!program || !chromiumPath)(
  "the demo at later dates (needs chromium and CIRCULA_BIN)",
  { timeout: slowMachineMs },
  () => {
    useDemo("en");
    describe.each([0, 6, 16, 45])("after %i more days", (days) => {
      beforeAll(() => void (days > 0 && demo.run("exchange-a", "clock", "advance", "--by", `${days}d`)));

      test.each([...traders, ...institutions])("the pages of %s agree", async (member) => {
        const page = await signIn(member, "en-GB", "tasks");
        const loaded = watchLoading(page);
        const show = (address: string) => openPage(page, address).then(loaded);
        await checkQueue(page, show);
        if (traders.includes(member))
          await checkDeals(page, member === "exchange-a" ? "#/desk" : "#/orders", show);
      });
    });
  },
);
