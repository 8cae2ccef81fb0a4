// Prints the CPU time of all browser processes from a notice's link to its verified task. The target is 2 seconds.
import { EventEmitter, once } from "node:events";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { act } from "./deployment.ts";
import { startDevice, useDevices } from "./devices.ts";
import { joinAndBuy, mailedLink, newCustomer, placeOrder, visit } from "./steps.ts";

/** Runs in the page. Playwright's own waits would add their polling to the result. */
function reportWhenShown(selector: string): void {
  localStorage.setItem("circula-session", "expired");
  const { usable } = globalThis as unknown as { usable(): void };
  new MutationObserver(() => document.querySelector(selector) && usable()).observe(document, {
    subtree: true,
    childList: true,
    attributes: true,
  });
}

async function cpuSeconds(page: Page): Promise<number> {
  const session = await (page.context().browser() ?? expect.fail("no browser")).newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** In a restarted browser, whose session has expired. */
async function measure(link: string, selector: string): Promise<void> {
  const page = await startDevice("phone");
  const events = new EventEmitter();
  await page.exposeFunction("usable", () => events.emit("usable"));
  await page.addInitScript(reportWhenShown, selector);
  const usable = once(events, "usable");
  const before = await cpuSeconds(page);
  await page.goto(link, { waitUntil: "commit" });
  await usable;
  process.stdout.write(`${((await cpuSeconds(page)) - before).toFixed(2)} s  ${link}\n`);
}

export default function tests(scheme: string): void {
  useDevices();
  test("opening a notice", async () => {
    await act("restart", scheme);
    const customer = await newCustomer();
    const page = await startDevice("phone");
    const delivery = await joinAndBuy(page, customer);
    await visit(page, "#/catalogue");
    const contract = await mailedLink(customer, await act("offer", await placeOrder(page)));
    for (let round = 0; round < 3; round += 1) {
      await measure(contract, ".confirmation .primary:enabled");
      await measure(delivery, "main:has(form) dd button .lucide-link");
    }
  });
}
