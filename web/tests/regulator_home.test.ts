import { expect, test } from "vitest";
import { nodes, recoveryTask, status, subject, task } from "./answers.ts";
import { barriers, describePages } from "./browser.ts";
import { expectRows } from "./rows.ts";

describePages("the regulator's home page", (pages) => {
  const open = (subjects: readonly { kind: string }[], role = "regulator") =>
    pages.open("#/sign-in/abc", {
      "/v1/whoami": { oid: "3", name: "Data Bureau", kinds: [role], reads: "supervised" },
      "/v1/status": { ...status, chain_id: "c1", rules: { in_force: 3 } },
      "/v1/clock": status,
      "/v1/nodes": nodes,
      "/v1/subjects": { subjects: [] },
      "/v1/related": { subjects: [] },
      "/v1/tasks": (query: URLSearchParams) => ({
        subjects: subjects.filter(({ kind }) => query.get("kind")?.includes(kind) ?? true),
      }),
    });

  test("warns of a pending key recovery, on which only a regulator can act", async () => {
    const pending = [recoveryTask("91990000000000007T")];
    const auditor = await open(pending, "auditor");
    await auditor.getByText("becomes valid on 5 May 2026").waitFor();
    expect(await auditor.getByRole("link", { name: "Review key" }).count()).toBe(0);
    const page = await open(pending);
    await page.getByRole("link", { name: "Review key" }).click();
    await page
      .getByText(/^Revoke (the )?key/)
      .first()
      .waitFor();
  });

  test("lists the regulator's own decisions first, and then cases by deadline", async () => {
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
    const page = await open(subjects);
    await expectRows(page, "Open cases", [
      "as-7k2m Decide on the overdue objection 1 You 19 Jul 2023 Overdue",
      "as-7k2m Answer the request 1 2 11 Jul 2023 Overdue",
      "as-new Accept the application 1 a registrar 31 Jul 2023",
      "as-7k2m Decide on the objection 1 2 3 Aug 2023",
    ]);
    await page
      .locator(".key-figures", { hasText: /Open cases\s*4\s*2 past the deadline\s*Overdue duties\s*0/ })
      .waitFor();
  });

  test("keeps the latest valid audit report of this chain", async () => {
    const page = await open([]);
    const report = {
      schema: "circula.audit/1",
      chain_id: "c1",
      height: 1194,
      time_ms: 1_690_000_000_000,
      findings: 0,
      details: [],
      observed: [],
      earlier_findings: 0,
      names: {},
    };
    const load = async (changes: object, expected: string) => {
      const buffer = Buffer.from(JSON.stringify({ ...report, ...changes }));
      await page
        .getByLabel("Load audit report")
        .setInputFiles({ name: "audit.json", mimeType: "application/json", buffer });
      await page.getByText(expected).waitFor();
    };
    await load({}, "did not check the economic guarantees");
    expect(await page.locator("main .facts").innerText()).toMatch(/No findings.*Blocks since\s10$/s);
    const details = [{ rule: "royalties/underpaid", height: 7, text: "a sale paid no royalty" }];
    const turnover = { sellers: "x".repeat(6_000_000) }; // more than a browser keeps
    await load({ guarantees: { checked: true, details }, turnover }, "royalties/underpaid");
    expect(await page.getByText("did not check the economic guarantees").count()).toBe(0);

    await load({ schema: undefined }, "not an audit report");
    await load({ chain_id: "c2" }, "for another chain");
    await load({ details: [{}] }, "not an audit report");
    expect(await barriers(page)).toEqual([]);
    await page.reload();
    await page.getByText("royalties/underpaid").waitFor();
  });
});
