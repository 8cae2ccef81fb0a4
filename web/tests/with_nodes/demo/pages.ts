// Follows the links of each role to one example of every page and tab, and checks the rules that all pages share.
import { join } from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { readAddress } from "../../../src/address.ts";
import type { Who } from "../../../src/api_types.ts";
import { homeOf, menuOf } from "../../../src/navigation.ts";
import { pages as routes } from "../../../src/shell/pages.ts";
import { barriers, waitMs } from "../../browser.ts";
import { openEachPart } from "../../opened_figures.ts";
import { openPage } from "../tasks.ts";
import { demo, open, signIn, watchLoading } from "./fixture.ts";
import { readAsCustomers } from "./jargon.ts";

/** A directory for a screenshot of every page. */
const { CIRCULA_SCREENSHOTS: screenshots } = process.env;

const desktop = { width: 1440, height: 900 };
const phone = { width: 390, height: 844 };
/** Pages whose content depends on the role. */
const byRole = ["overview", "payouts", "deposits", "listings", "records"];

/** The most screens that the pages of buyers and vendors fill on a phone. Any other page may fill 8. */
const phoneScreens: Readonly<Record<string, number>> = {
  "overview-visitor": 3.25,
  "overview-buyer": 3,
  "overview-vendor-b": 2,
  catalogue: 3,
  "listing-x": 3.5,
  income: 3.6,
  statements: 1.5,
};

function pageType(member: string, address: string): string {
  const { page, path, query } = readAddress(address);
  const parts = path.map((part) =>
    /^[a-z]+$/.test(part) && !["new", "object", "account"].includes(page) ? part : "x",
  );
  const tab = query.get("tab") ?? query.get("view");
  return [
    page || "overview",
    ...parts.slice(0, 2),
    tab,
    !tab && path.length === 0 && byRole.includes(page || "overview") && member,
  ]
    .filter(Boolean)
    .join("-");
}

/** The shell checks the session whenever the route changes. */
async function whoIsSignedIn(page: Page): Promise<Who> {
  const [response] = await Promise.all([page.waitForResponse("**/v1/whoami"), openPage(page, "#/nodes")]);
  return response.json();
}

function layoutFaults(page: Page, screens = 8): Promise<unknown[]> {
  return page.evaluate((most) => {
    const shown = (selector: string) =>
      [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility());
    const { scrollWidth, scrollHeight } = document.documentElement;
    return [
      scrollWidth > innerWidth && `overflows at ${innerWidth} px`,
      shown(".table").some((table) => table.scrollWidth > table.clientWidth) &&
        `table scrolls at ${innerWidth} px`,
      scrollHeight > most * innerHeight && `${scrollHeight} px long at ${innerWidth} px`,
      ...shown(":is(button, .button):not(.link), select").map(
        (one) =>
          innerWidth < 640 && one.getBoundingClientRect().height < 40 && `small target: ${one.outerHTML}`,
      ),
      ...["h1", ".primary", ".proof"].map(
        (selector) => shown(selector).length > 1 && `more than one ${selector}`,
      ),
      ...shown(".problem, .proof-differs").map((one) => one.textContent),
      /undefined|NaN|\[object|Page not found/.exec(document.body.textContent)?.[0],
    ].filter(Boolean);
  }, screens);
}

const variants = {
  "en-GB": { colorScheme: "light", sizes: [phone, desktop], search: "bus" },
  "zh-CN": { colorScheme: "dark", sizes: [desktop, phone], search: "公交" },
} as const;

export function crawl(locale: keyof typeof variants): void {
  const { colorScheme, sizes, search } = variants[locale];
  describe(`${locale}, ${colorScheme}`, () => {
    const visited = new Map<string, string>();

    test.each(["visitor", "buyer", "vendor-b", "registrar", "bank", "exchange-a", "regulator", "department"])(
      "pages of %s",
      async (member) => {
        const { origin } = new URL(demo.link("exchange-a"));
        const page =
          member === "visitor" ? await open(origin, locale) : await signIn(member, locale, "nodes");
        await page.emulateMedia({ colorScheme });
        const who = member === "visitor" ? undefined : await whoIsSignedIn(page);
        const loaded = watchLoading(page);
        // The menu expands only the current section, whose first page an earlier role may have visited.
        const menu = menuOf(who).flatMap(({ links }) => links.map((link) => `#/${link}`));
        const queue = ["#/", ...menu, `#/find/${search}`];
        for (const address of queue) {
          const type = pageType(member, address);
          if (visited.has(type)) continue;
          await openPage(page, address);
          await loaded();
          // A later role opens the pages that require a session.
          if (/Sign-in required|请先登录/.test(await page.locator("main h1").first().innerText())) continue;
          const route = readAddress(address).page || "overview";
          visited.set(type, route === "overview" ? homeOf(who) : route);
          for (const size of sizes) {
            await page.setViewportSize(size);
            await expect
              .poll(() => layoutFaults(page, size === phone ? phoneScreens[type] : undefined), {
                message: address,
                timeout: waitMs,
              })
              .toEqual([]);
            if (screenshots)
              await page.screenshot({
                path: join(screenshots, `${type}.${locale}.${size.width}.png`),
                fullPage: true,
              });
          }
          await expect.poll(() => barriers(page), { message: address, timeout: waitMs }).toEqual([]);
          queue.push(
            ...(await page.$$eval("a[href^='#/']:not([aria-current])", (links) =>
              links.map((link) => link.getAttribute("href") ?? ""),
            )),
          );
        }
      },
    );

    readAsCustomers(locale);

    test("links lead to every route", () => {
      const reached = new Set(visited.values());
      // Only a chain that has restarted links to its losses; see losses.test.ts.
      expect(Object.keys(routes).filter((route) => !reached.has(route))).toEqual(["losses"]);
    });
  });
}

export default function tests(): void {
  test("each part of the market's value equals the sum of its sales", async () => {
    const page = await signIn("auditor", "en-GB", "market");
    expect((await openEachPart(page)).length).toBeGreaterThan(2);
  });
}
