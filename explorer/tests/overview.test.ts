import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { nodes, nodesWithOneAway, recoveryTask, subject, task } from "./answers.ts";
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

  test("a regulator: another institution's pending recovery key", async () => {
    const page = await signedIn(
      { kinds: ["regulator"], reads: "supervised", oid: "3" },
      {
        "/v1/tasks": (query: URLSearchParams) =>
          query.get("for") === "3" ? { subjects: [recoveryTask("91990000000000007T")] } : { subjects: [] },
        "/v1/subjects": { subjects: [] },
        "/v1/related": { subjects: [] },
      },
    );
    await page.getByRole("link", { name: "Review a recovery key" }).click();
    await page.getByRole("button", { name: "Revoke the key" }).waitFor();
  });

  test("a regulator: cases by their deadline, and what the last audit found", async () => {
    const fields = { subject: "as-7k2m", objector: "1" };
    const late = { overdue: true };
    const subjects = [
      {
        ...subject("objection/open", fields),
        tasks: [
          task("decide_objection", ["2"], "2023-08-04T00:00"),
          task("reply_objection", ["4"], "2023-08-04T00:00"),
        ],
      },
      {
        ...subject("asset/as-new", { applicant: "1" }),
        tasks: [task("accept_application", [], "2023-08-01T00:00", { role: "registrar" })],
      },
      {
        ...subject("title_request/tr-1", { subject: "as-7k2m", by: "1" }),
        tasks: [task("answer_request", ["2"], "2023-07-12T00:00", late)],
      },
      {
        ...subject("objection/late", fields),
        tasks: [task("decide_instead", ["3"], "2023-07-20T00:00", late)],
      },
    ];
    const page = await signedIn(
      { kinds: ["regulator"], reads: "supervised", oid: "3" },
      { "/v1/subjects": { subjects: [] }, "/v1/tasks": { subjects } },
    );
    await page
      .getByRole("heading", {
        level: 1,
        name: /4\scases have a deadline, and 2 are overdue. One waits for you/,
      })
      .waitFor();
    const table = page.getByRole("table", { name: "Cases with a deadline" });
    const rows = (await table.locator("tbody tr").allInnerTexts()).map((row) => row.replaceAll(/\s+/g, " "));
    // What the registrar has not decided is the regulator's, and comes before what has waited longer for others.
    expect(rows).toEqual([
      "as-7k2m decide on the overdue objection 1 yours 19 Jul 2023 ⚠\ufe0e late",
      "as-7k2m answer the request 1 2 11 Jul 2023 ⚠\ufe0e late",
      "as-new accept the application 1 a registrar 31 Jul 2023",
      "as-7k2m decide on the objection 1 2 3 Aug 2023",
    ]);

    const audit = { schema: "circula.audit/1", height: 460, time_ms: 1_690_000_000_000, findings: 0 };
    const file = { ...audit, details: [], observed: [], earlier_findings: 0, names: {} };
    const buffer = Buffer.from(JSON.stringify(file));
    const field = page.getByLabel("Choose its result");
    await field.setInputFiles({ name: "audit.json", mimeType: "application/json", buffer });
    await page.getByText("had no findings").waitFor();
    await page.getByText("Blocks since then: 10.").waitFor();
    await page.getByText("did not check the economic guarantees").waitFor();
    const details = [{ rule: "royalties/underpaid", height: 7, text: "a sale paid no royalty" }];
    const checked = Buffer.from(JSON.stringify({ ...file, guarantees: { checked: true, details } }));
    await field.setInputFiles({ name: "checked.json", mimeType: "application/json", buffer: checked });
    await page.getByText("royalties/underpaid").waitFor();
    expect(await page.getByText("did not check the economic guarantees").count()).toBe(0);
    await field.setInputFiles({
      name: "other.json",
      mimeType: "application/json",
      buffer: Buffer.from("{}"),
    });
    await page.getByRole("alert").getByText("This is no result of an audit").waitFor();
    expect(await barriers(page)).toEqual([]);
  });
});
