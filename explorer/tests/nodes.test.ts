import { expect, test } from "vitest";
import { nodes, nodesWithOneAway, status } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";

describePages("nodes", (pages) => {
  test("tells who runs them what to do first", async () => {
    const page = await pages.open("#/nodes", { "/v1/status": status, "/v1/nodes": nodesWithOneAway });
    const heading = page.getByRole("heading", {
      level: 1,
      name: "one more voter failure would stop the chain",
    });
    expect(await heading.innerText()).toBe("Running; one more voter failure would stop the chain.");
    const section = page.locator("section").filter({ hasText: "Node 3 is unreachable" });
    expect(await section.getByRole("term").allInnerTexts()).toEqual(
      expect.arrayContaining(["Impact", "Cause", "What to do"]),
    );
    expect(await page.getByRole("row", { name: "山城数据交易所" }).innerText()).toContain("no");
    expect(await barriers(page)).toEqual([]);
  });

  test("tells a stranger whether they count, and who sees why", async () => {
    const page = await pages.open("#/nodes", { "/v1/status": status, "/v1/nodes": nodes });
    await page.getByText("Sign in as a regulator").waitFor();
    expect(await page.getByRole("columnheader").allInnerTexts()).toEqual(["Node", "Run by", "Counts"]);
  });
});
