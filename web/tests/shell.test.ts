import { expect, test } from "vitest";
import type { Who } from "../src/api_types.ts";
import { words } from "../src/ledger/words.ts";
import { homeOf, memberLinks, menuOf } from "../src/navigation.ts";
import { pages as routes } from "../src/shell/pages.ts";
import { nodes, status } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";
import { openFromMenu } from "./menu.ts";

const endedSession = problem(401, "E_SESSION");
const member: Who = {
  key: "",
  usage: "audit",
  oid: "1",
  name: "Harbour Exchange",
  kinds: [],
  reads: "own",
  runs_node: true,
};
const answers = { "/v1/status": status, "/v1/nodes": nodes };

test("every combination of kinds has at most 8 menu items, which lead to all of its pages", () => {
  const all = Object.keys(words.en.organisations) as Who["kinds"];
  const faults = Array.from({ length: 2 ** all.length }, (_, mask) => {
    const who = { ...member, kinds: all.filter((_, bit) => mask & (1 << bit)) };
    const menu = menuOf(who);
    const links = menu.flatMap(({ links }) => links);
    const isComplete = memberLinks(who).every((link) => links.includes(link));
    const hasPages = [homeOf(who), ...links].every((link) => link === "overview" || link in routes);
    return menu.length <= 8 && isComplete && hasPages ? [] : who.kinds.join();
  });
  expect(faults.flat()).toEqual([]);
});

describePages("the shell", (pages) => {
  test("shows every page without barriers, in both languages, light and dark", async () => {
    for (const at of ["", "#/nodes", "#/help", "#/no-such-page"]) {
      for (const language of ["en", "zh"] as const) {
        const page = await pages.open(at, { ...answers }, { language });
        expect(await page.getAttribute("html", "lang")).toBe(language === "zh" ? "zh-CN" : "en-GB");
        expect(await barriers(page), `${at} ${language}`).toEqual([]);
        await page.emulateMedia({ colorScheme: "dark" });
        expect(await barriers(page), `${at} ${language} dark`).toEqual([]);
        await page.context().close();
      }
    }
  });

  test("a visitor's phone reaches the buyer's help, whose links lead to existing pages", async () => {
    const page = await pages.open("#/nodes", { ...answers }, { width: 390 });
    await page.locator("footer").getByRole("link", { name: "Help for buyers" }).click();
    await page.getByText("Must I do anything after the download?").click();
    await page.getByText("counts as accepted").waitFor();
    const targets = await page
      .locator("main a")
      .evaluateAll((links) => links.map((link) => link.getAttribute("href")));
    expect(targets).toHaveLength(7);
    expect(targets.filter((target) => !(`${target?.slice(2)}` in routes))).toEqual([]);
    expect(await page.getByText("Your account").count()).toBe(0);
  });

  test("the current menu entry reopens its page", async () => {
    const page = await pages.open("#/certificate", answers);
    await page.getByRole("button", { name: "Check", exact: true }).click();
    await page.locator("[aria-invalid=true]").waitFor();
    await page.locator(".menu [aria-current]").click();
    await page.locator("[aria-invalid=false]").waitFor();
  });

  test("a section shows its pages while one of them is open, also on a phone", async () => {
    const who = { ...member, kinds: ["provider"] };
    const page = await pages.open("#/sign-in/abc", { ...answers, "/v1/whoami": who });
    await openFromMenu(page, "certificate");
    await page.locator(".submenu [aria-current]", { hasText: "Certificate check" }).waitFor();
    expect(await page.locator(".menu > a").allInnerTexts()).toEqual([
      "Home",
      "To do",
      "My purchases",
      "Data assets",
      "Trade",
      "Finance",
      "Administration",
      "Marketplace",
    ]);
    expect(await barriers(page)).toEqual([]);
    await page.setViewportSize({ width: 390, height: 800 });
    await page.locator(".submenu a[href='#/catalogue']").click();
    expect(await page.getByRole("link", { name: "Finance" }).count()).toBe(0);
  });

  test("changes the language, and keeps it", async () => {
    const page = await pages.open("#/nodes", { ...answers });
    await page.getByRole("button", { name: "中文" }).click();
    await page.getByText("还能承受 1 个节点故障").waitFor();
    await page.reload();
    await page.getByText("还能承受 1 个节点故障").waitFor();
  });

  test("signs in by a link whose token stays in no address", async () => {
    const page = await pages.open("#/sign-in/abc", { ...answers, "/v1/whoami": member });
    await page.locator(".who").getByText("Harbour Exchange").waitFor();
    expect(page.url()).not.toContain("abc");
  });

  test("says that a link to sign in is too old", async () => {
    const page = await pages.open("#/sign-in/abc", { ...answers, "/v1/whoami": endedSession });
    await page.getByText("This sign-in link has expired").waitFor();
    expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain("abc");
  });

  test("says when no node answers", async () => {
    const page = await pages.open("#/nodes", { "/v1/nodes": problem(503, "E_UNAVAILABLE") });
    await page.getByRole("alert").locator("details summary").first().click();
    await page.getByRole("alert").getByText("E_UNAVAILABLE").first().waitFor();
    await page.getByRole("button", { name: "Try again" }).waitFor();
  });
});
