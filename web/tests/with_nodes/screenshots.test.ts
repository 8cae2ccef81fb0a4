// The manual's pictures of the demo, in the language of CIRCULA_LOCALE. The purchase is that of docs/guides/buying.md.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { describe, test } from "vitest";
import { chromiumPath, slowMachineMs } from "../browser.ts";
import { demo, open, openSite, output, signIn, useDemo, watchLoading } from "./demo/fixture.ts";
import { program } from "./demo.ts";
import { type Frame, picture } from "./picture.ts";
import { confirm } from "./signing.ts";
import { follow, passwordField, shows } from "./site/steps.ts";
import { openPage, openTask, review } from "./tasks.ts";

const { CIRCULA_LOCALE: locale = "zh-CN" } = process.env;

/** Returns a function that takes a picture once the page has loaded. */
function camera(page: Page) {
  const loaded = watchLoading(page);
  return async (name: string, frame?: Frame) => {
    await loaded();
    await picture(page, name, frame);
  };
}

describe.skipIf(!program || !chromiumPath)("the manual's pictures", { timeout: slowMachineMs }, () => {
  useDemo(locale === "zh-CN" ? "zh" : "en");

  test("a visitor sees the front page and a title", async () => {
    const page = await openSite("visitor", locale);
    const take = camera(page);
    await page.locator(".tile").first().waitFor();
    await take("catalogue", { part: "body", height: 850 });
    await openPage(page, `#/find/${locale === "zh-CN" ? "公交轨迹" : "bus gps traces"}`);
    await follow(page, /公交轨迹/);
    await page.locator(".proof-matches").waitFor();
    await take("title");
  });

  test("a vendor sees its income, and verifies it offline", async () => {
    const page = await openSite("vendor-b", locale);
    const take = camera(page);
    await openPage(page, "#/sell");
    await take("sell", { width: 700 });
    await openPage(page, "#/income/2023-05");
    await page.locator(".proof-matches").waitFor();
    await take("overview", { height: 1000 });

    const path = (name: string) => join(demo.directory, name);
    const run = (words: string, file: string) => demo.run("vendor-b", ...words.split(" "), path(file));
    run("statement --income --month 2023-05 -q --proof", "may.bundle.json");
    run("verify --page -q -o", "verify.html");
    const verifier = await open(pathToFileURL(path("verify.html")).href, locale, true);
    const files = ["may.bundle.json", "may.bundle.json.details", "policy.txt"];
    await verifier.setInputFiles("input[type=file]", files.map(path));
    await shows(verifier, /earned .* in May\s2023|在2023年5月收入/);
    await picture(verifier, "verify", { width: 960 });
  });

  // The demo's buyer already subscribes to this product.
  test("a member finds a product, pays, receives the data and accepts it", async () => {
    const page = await openSite("vendor-b", locale);
    const take = camera(page);
    await openPage(page, "#/balance?add=1");
    await take("buy-funds", { width: 1080, height: 575 });
    await openPage(page, "#/catalogue");
    await take("buy-find", { height: 593 });
    await follow(page, /集装箱吞吐量/);
    await page.locator(".proof-matches").waitFor();
    await take("buy-product", { width: 1380, height: 920 });
    await follow(page, /^(Buy|购买)$/);
    await passwordField(page).fill(/vendor-b@demo\.example.*?(\w{12})\W*$/m.exec(output)?.[1] ?? "");
    await take("buy-pay", { width: 700, height: 1100 });
    await confirm(page);
    await shows(page, "2023-05-15.csv");
    await take("buy-data", { width: 1440, height: 920 });
    const deal = new URL(page.url()).hash;

    await openPage(page, "#/tasks");
    await page.getByLabel(/^(Task type|事项类型)$/).selectOption("accept");
    await take("buy-tasks", { height: locale === "zh-CN" ? 476 : 520 });
    await openTask(page, "accept");
    await take("buy-accept", { height: 690 });
    await review(page);
    await confirm(page);
    await openPage(page, `${deal}/open/1`);
    await page.locator("main form").waitFor();
    await take("buy-dispute", { width: 700 });
  });

  test("an operator sees an outage", async () => {
    const page = await signIn("exchange-a", locale, "nodes");
    for (const node of [3, 4]) demo.kill(node);
    await shows(page, /The chain has stopped|链已停止/);
    await picture(page, "nodes");
  });
});
