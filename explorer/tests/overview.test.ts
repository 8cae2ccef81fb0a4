import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, nodesWithOneAway } from "./answers.ts";
import { type Answers, barriers, describePages } from "./browser.ts";

// What a node of the demo's market answers to vendor-b, for whom nothing waits.
const recorded: Answers = JSON.parse(
  readFileSync(new URL("recorded/overview.json", import.meta.url), "utf8"),
);
const vendor = recorded["/v1/whoami"] as object;

describePages("what each sees first", (pages) => {
  async function signedIn(who: object, answers: Answers = {}, width = 1440): Promise<Page> {
    const all = { "/v1/nodes": nodes, ...recorded, "/v1/whoami": { ...vendor, ...who }, ...answers };
    const page = await pages.open("#/sign-in/token", all, { width });
    await page.waitForURL(/#\/$/);
    return page;
  }
  const links = (page: Page) => page.getByRole("navigation").first().getByRole("link").allInnerTexts();

  test("a vendor: this month's income, reported apart, and what waits", async () => {
    const page = await signedIn({}, {}, 390);
    await page
      .getByRole("heading", { level: 1, name: /You earned 180,000\.00\sCNY in July\s2023/ })
      .waitFor();
    await page.getByText("reported: paid elsewhere").waitFor();
    await page.getByText("Matches its proof").waitFor();
    await page.getByText("Nothing waits for you.").waitFor();
    expect(await links(page)).toEqual(["Income", "Tasks", "Sell", "Market", "Nodes"]);
    expect(await barriers(page)).toEqual([]);
  });

  test("an operator: whether the ledger runs, or what to do now", async () => {
    const exchange = { kinds: ["exchange"], runs_node: true };
    const well = await signedIn(exchange);
    await well.getByRole("heading", { level: 1, name: "tolerates one node failure" }).waitFor();
    const away = await signedIn(exchange, { "/v1/nodes": nodesWithOneAway });
    await away.getByText("Node 3 is unreachable. Start it or correct its address.").waitFor();
    expect(await barriers(away)).toEqual([]);
  });
});
