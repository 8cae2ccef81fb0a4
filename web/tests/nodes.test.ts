import { expect, test } from "vitest";
import { nodes, nodesWithOneAway, status } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";

describePages("nodes", (pages) => {
  const open = (at: string, answer: unknown) => pages.open(at, { "/v1/status": status, "/v1/nodes": answer });

  test("marks a node as down, with its last contact and without stale figures", async () => {
    const page = await open("#/nodes", nodesWithOneAway);
    await page.getByText("Degraded").waitFor();
    const row = await page.getByRole("row", { name: "山城数据交易所" }).innerText();
    expect(row.replace(/\s+/g, " ")).toContain("Down 22 December 2026, 21:40 0.2.0 — —");
    const section = page.locator("section").filter({ hasText: "Node 3 is unreachable" });
    expect(await section.innerText()).toContain("systemctl start circula");
    expect(await barriers(page)).toEqual([]);
  });

  test("shows a visitor each node's status, and no banner while all voters are up", async () => {
    const page = await open("#/nodes", { ...nodes, summary: { ...nodes.summary, state: "at_risk" } });
    await page.getByText("can sign in to see causes").waitFor();
    await page.waitForLoadState("networkidle");
    expect(await page.getByRole("columnheader").allInnerTexts()).toEqual([
      "Node",
      "Node operator",
      "Role",
      "Status",
    ]);
    expect(await page.locator(".outage").count()).toBe(0);
  });

  const inState = (state: string) => ({ ...nodesWithOneAway, summary: { ...nodes.summary, state } });

  test.each([
    ["warning", /1 voting node is unavailable.*Node 3 is unreachable. Start it/s, nodesWithOneAway],
    ["down", /The ledger has stopped.*Start it.*contact: 山城数据交易所/s, inState("stopped")],
    ["down", /cannot become final/, inState("not_final")],
    ["down", /Connection to the node lost/, problem(502, "E_UNAVAILABLE")],
  ])("shows a %s banner on other pages: %s", async (tone, text, answer) => {
    const page = await open("#/no-such-page", answer);
    expect(await page.locator(`.outage [data-tone=${tone}]`).innerText()).toMatch(text);
  });

  test("removes the banner when the node is back", async () => {
    let answer = nodesWithOneAway;
    const page = await open("#/no-such-page", () => answer);
    await page.locator(".outage").waitFor();
    answer = nodes;
    await page.locator(".outage").waitFor({ state: "detached" });
  });
});
