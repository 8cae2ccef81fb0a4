import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { stepsOf } from "../src/pages/deal/steps.ts";
import { nodes, status, task } from "./answers.ts";
import { barriers, describePages, problem } from "./browser.ts";

/** What a node has answered the buyer of a deal in two parts, of which the first was settled. */
const recorded = JSON.parse(readFileSync(new URL("recorded/deal.json", import.meta.url), "utf8"));
const id = "ct-73y92sn9xhshpq800rm2tznc8r";
const subject = `/v1/subjects/contract/${id}`;
const { buyer, seller, exchange } = recorded[subject].fields;
const answers = withTask(task("deliver", [seller], "2026-07-01T00:00", { otherwise: "buyer_may_terminate" }));

/** Names come after the rest of a sentence. */
const says = (page: Page, sentence: string) => page.locator("main .banner", { hasText: sentence }).waitFor();

/** The same deal with this task on its second milestone. */
function withTask(next: object, milestone: object = {}) {
  const { fields } = recorded[subject];
  const milestones = [fields.milestones[0], { ...fields.milestones[1], ...milestone }];
  const current = {
    ...recorded[subject],
    fields: { ...fields, milestones },
    tasks: [{ ...next, milestone: 2 }],
  };
  return { ...recorded, "/v1/status": status, "/v1/nodes": nodes, "/v1/tasks": { subjects: [current] } };
}

test("a deemed acceptance is dated by its deadline, not by its log entry", () => {
  const rows = [{ seq: "0", index: "9", type: 2203, time_ms: "9000", fields: { milestones: [1] } }];
  const contract = { ...recorded[subject].fields, milestones: [{ accepted_at_s: "5" }] };
  expect(stepsOf(rows, contract)).toEqual([{ name: "deemed", ms: 5000, milestone: 1 }]);
});

describePages("a deal", (pages) => {
  test("shows the next step and its deadline, and checks 6 proofs", async () => {
    const page = await pages.open(`#/deal/${id}`, answers);
    await page.getByText("Ledger data matches its proof").click();
    await page.locator(".proof .disclosure").nth(5).waitFor();
    await says(page, "Next step: Deliver (milestone 2)");
    await says(
      page,
      "Waiting for provider. Due by 30 June 2026. After the deadline, the buyer may terminate the contract.",
    );
    expect(await page.locator("[aria-current=step]").innerText()).toContain("Delivery");
    const settled = page.locator(".timeline li", { hasText: "Settled (milestone 1)" });
    expect(await settled.innerText()).toContain("6,000.00");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.locator(".side").getByRole("button", { name: "Download CSV" }).click(),
    ]);
    expect(readFileSync(await download.path(), "utf8")).toContain(
      "Settled (milestone 1),2026-04-24,,6000.00",
    );
    expect(await barriers(page)).toEqual([]);
  });

  test("links a settlement for the seller, but not for the buyer, who cannot read it", async () => {
    for (const [oid, links] of [
      [seller, 2],
      [buyer, 0],
    ]) {
      const who = { oid, name: "Reader", kinds: ["provider"], usage: "finance" };
      const page = await pages.open(`#/deal/${id}`, { ...answers, "/v1/whoami": who });
      await page.evaluate(() => localStorage.setItem("circula-session", "token"));
      await page.reload();
      await page.locator(".timeline li", { hasText: "Settled (milestone 1)" }).waitFor();
      await page.locator(".who").waitFor();
      expect(await page.locator("a[href='#/sale/ev-t5vqvvj8jnfyp7srakccnjbyww']").count()).toBe(links);
      await page.context().close();
    }
  });

  test("shows the consequence of a missed deadline", async () => {
    const look = async (next: object, milestone: object, sentence: string) => {
      const page = await pages.open(`#/deal/${id}`, withTask(next, milestone));
      await says(page, sentence);
      await page.context().close();
    };
    await look(
      task("accept", [buyer], "2026-05-06T12:00", { otherwise: "delivery_accepted" }),
      { status: "delivered" },
      "Waiting for buyer. Due by 6 May 2026, 12:00. After the deadline, the delivery is deemed accepted.",
    );
    const settle = task("settle", [exchange], "2026-05-12T00:00", { otherwise: "seller_may_settle" });
    const deemed = { status: "accepted", deemed: true };
    await look(
      settle,
      deemed,
      "Waiting for exchange-a. Due by 11 May 2026. After the deadline, the seller may settle.",
    );
    await look(
      { ...settle, overdue: true },
      deemed,
      "Waiting for exchange-a. Overdue: the deadline was 11 May 2026. Now the seller may settle.",
    );
  });

  test("fits a phone in Chinese", async () => {
    const page = await pages.open(`#/deal/${id}`, answers, { language: "zh", width: 390, dark: true });
    await says(page, "逾期买方可终止合同");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });

  test("has a trade certificate that names no buyer and no amount", async () => {
    const page = await pages.open("#/certificate/00000000-2026-000001-MQ5B4C-M", answers);
    await page.getByText("Ledger data matches its proof").waitFor();
    for (const text of ["provider", "Traffic index", "24 April 2026"])
      await page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
    expect(await page.getByRole("main").innerText()).not.toMatch(/buyer$|6,000/m);
    expect(await barriers(page)).toEqual([]);
  });

  test("directs a visitor to sign-in or to the trade certificate", async () => {
    const refused = { "/v1/status": status, "/v1/nodes": nodes, [subject]: problem(401, "E_SESSION") };
    const page = await pages.open(`#/deal/${id}`, refused);
    expect(await page.locator("h1").innerText()).toContain("Sign-in required");
    expect(await page.getByRole("main").getByRole("link", { name: "Check a certificate" }).count()).toBe(1);
    expect(await barriers(page)).toEqual([]);
  });
});
