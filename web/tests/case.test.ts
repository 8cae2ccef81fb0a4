import { readFileSync } from "node:fs";
import { bundlesIn, readDetails, verify } from "circula";
import { expect, test } from "vitest";
import { subject, task } from "./answers.ts";
import { type Answers, barriers, describePages } from "./browser.ts";
import { expectRows } from "./rows.ts";

// What a node of the demo's market answers to an auditor, about data that was sold and about a title that was refused.
const responses: Answers = JSON.parse(readFileSync(new URL("recorded/case.json", import.meta.url), "utf8"));
const recorded: Answers = {
  ...responses,
  // The recording has several lists for each subject.
  "/v1/related": (query: URLSearchParams) => ({
    subjects: Object.entries(responses)
      .filter(([url]) => url.startsWith(`/v1/related?to=${encodeURIComponent(query.get("to") ?? "")}`))
      .flatMap(([, list]) => (list as { subjects: object[] }).subjects),
  }),
};
const sold = "#/case/as-25wa6qdw0bkjd9m8f73rnz716w";
const refused = "#/case/as-hk7pnw4m24pwkjn6ez80pq8qgm";
const who = recorded["/v1/whoami"] as object;

describePages("a case", (pages) => {
  test("has titles, what was made of them, buyers, and one timeline", async () => {
    const page = await pages.open(sold, recorded);
    expect(await page.locator(".key-value").allInnerTexts()).toEqual(["1", "3", "2", "0"]);
    await page.getByRole("link", { name: "Contracts" }).click();
    await page.getByRole("table", { name: "Contracts" }).getByRole("row").nth(4).waitFor();
    await page.getByRole("link", { name: "Timeline" }).click();
    const timeline = page.getByRole("table", { name: "Timeline" });
    await timeline.waitFor();
    const days = await timeline.locator("tbody td:first-child").allInnerTexts();
    expect(days.map((day) => day.replaceAll("\u00a0", " "))).toEqual([
      "2 Sept 2022",
      "12 Sept 2022",
      "15 Sept 2022",
      "26 Sept 2022",
      "27 Oct 2022",
      "1 Nov 2022",
      "17 Jan 2023",
      "27 Mar 2023",
      "18 Apr 2023",
    ]);
    await page.getByText("Ledger data matches its proof").click();
    await page.getByText("1–10 of 14").waitFor();
    // The recording has no revenue events.
    await page.getByText("Sales that are not final or that you may not read").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("is saved as one file that is checked without a node", async () => {
    const page = await pages.open(refused, recorded);
    await page.getByRole("row", { name: /vendor-b.*ownership.*upheld/i }).waitFor();
    await page
      .locator(".page-header")
      .getByText(/private data.*for verify.html/)
      .waitFor();
    await page.getByRole("cell", { name: /None. Applicant: \S/ }).waitFor();
    const timeline = page.getByRole("table", { name: "Timeline" });
    expect(await timeline.count()).toBe(0);
    await page.emulateMedia({ media: "print" });
    await timeline.waitFor();
    await page.emulateMedia({ media: "screen" });
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download case file" }).click();
    const file = readFileSync(await (await saving).path(), "utf8");
    const policy = recorded["/v1/policy"] as string;
    const files = bundlesIn(file);
    expect(files.every((one) => verify(one, policy).verified)).toBe(true);
    const { subjects, timesMs } = readDetails(file, policy);
    expect([...subjects.keys()]).toContain("objection/7085944027d5d33df0ea0be4a14272c0");
    expect([...subjects.keys()]).toContain("org/919900000000000106"); // who objects
    expect(timesMs.get(198n)).toBe(1_661_043_600_000n); // when
  });

  test("says what a regulator of a region may not read, and asks which title is meant", async () => {
    const regional = { ...recorded, "/v1/whoami": { ...who, reads: "supervised" } };
    const context = await pages.open(`#/sign-in/abc?next=${encodeURIComponent(refused)}`, regional, {
      language: "zh",
      width: 390,
    });
    await context.getByText("当事方均不在您管辖地区和行业内的合同").waitFor();
    expect(await barriers(context)).toEqual([]);
    const found = ["as-25wa6qdw0bkjd9m8f73rnz716w", "as-hk7pnw4m24pwkjn6ez80pq8qgm"];
    const several = { found: found.map((id) => ({ kind: "asset", id })) };
    const page = await pages.open("#/case/load", { ...recorded, "/v1/search": several });
    await page.getByRole("heading", { name: "Choose a title" }).waitFor();
    await page.getByRole("table").getByRole("link").first().click();
    await page.getByRole("heading", { name: "Titles to this data" }).waitFor();
  });

  test("takes its deadlines from the node's tasks", async () => {
    // The date is in the ledger's future, so only the node's flag can make it overdue.
    const tasks = [task("decide_objection", ["2"], "2099-01-02T00:00", { overdue: true })];
    const subjects = [{ ...subject("objection/ob-1", { subject: "as-7k2m", objector: "1" }), tasks }];
    const page = await pages.open(sold, { ...recorded, "/v1/tasks": { subjects } });
    await expectRows(page, "Deadlines", [/1 Jan 2099 Overdue$/]);
  });

  test("reports the contracts beyond its limit as omitted", async () => {
    const fields = {
      buyer: "1",
      seller: "2",
      signed_at_s: "1",
      milestones: [],
      total_minor: "1",
      currency: "CNY",
    };
    const subjects = Array.from({ length: 201 }, (_, n) => subject(`contract/ct-${n}`, fields));
    const page = await pages.open(refused, { ...recorded, "/v1/related": { subjects } });
    await page.getByText("Items beyond the limit of 200").waitFor();
  });
});
