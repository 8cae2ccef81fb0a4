import { readFileSync } from "node:fs";
import type { JsonObject } from "circula";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import type { Step } from "../src/ledger/timeline.ts";
import { stepsProof } from "../src/pages/deal/steps_proof.ts";
import type { ProvenEvent } from "../src/proof/checked.ts";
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

const timeline = `/v1/timelines/${recorded[subject].subject}`;

test("a step matches its proof only if the effect that it cites states it", () => {
  const key = recorded[subject].subject;
  const fields = { milestones: [{ amount_minor: "60", accepted_at_s: "5" }, { amount_minor: "40" }] };
  const eventsOf = (...effects: [number, JsonObject][]) =>
    effects.map(([type, fields], seq) => ({ seq: String(seq), index: "9", type, fields }));
  const histories: [ProvenEvent[], Partial<Step>[]][] = [
    [
      eventsOf(
        [1703, { sign: { total_minor: "100" } }],
        [2203, { milestones: [1] }],
        [1702, { n: 1, settled_minor: "60", event: "ev-1" }],
        [1705, { milestones: [2] }],
      ),
      [
        { seq: "0", step: "signed", amount_minor: "100" },
        { seq: "0", step: "funded", party: "buyer", amount_minor: "100" },
        { seq: "1", step: "deemed", milestone: 1 },
        { seq: "2", step: "settled", milestone: 1, amount_minor: "60", event: "ev-1" },
        { seq: "3", step: "terminated" },
        { seq: "3", step: "returned", amount_minor: "40" },
      ],
    ],
    [
      eventsOf(
        [2501, { status: "open", milestone: 1, opened_at_s: "5" }],
        [2501, { status: "ruled", milestone: 1, price_minor: "45", refunded_minor: "15", ended_at_s: "5" }],
      ),
      [
        { seq: "0", step: "disputed", milestone: 1 },
        { seq: "1", step: "ruled", milestone: 1, amount_minor: "45" },
        { seq: "1", step: "returned", milestone: 1, amount_minor: "15" },
      ],
    ],
  ];
  const purchase = { ...recorded[subject], fields: { order: id.replace("ct-", "or-") } };
  const lies: Partial<Step>[] = [
    { step: "delivered" },
    { step: "agreed" },
    { party: "seller" },
    { milestone: 3 },
    { amount_minor: "7" },
    { event: "ev-2" },
    { reason: "Late" },
  ];
  for (const [events, honest] of histories) {
    const judged = (steps: Partial<Step>[]) =>
      stepsProof(
        key,
        steps.map((step) => ({ subject: key, time_ms: "5000", ...step }) as Step),
        purchase,
      ).agrees({ subject: key, version: "1", timeMs: "0", fields, events });
    expect(judged(honest)).toBe("same");
    for (const [at, step] of honest.entries()) {
      expect(judged(honest.toSpliced(at, 1)), step.step).toBe("newer");
      expect(judged([...honest, step]), step.step).toBe("other");
      for (const lie of lies) expect(judged(honest.with(at, { ...step, ...lie })), step.step).toBe("other");
    }
    expect(judged(honest.with(2, { ...honest[2], time_ms: "9000" }))).toBe("other");
    expect(judged([...honest, { seq: "4", step: "amended" }])).toBe("older");
  }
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

  test("does not match its proof if the node alters a step, and opens without a timeline", async () => {
    const steps = recorded[timeline].steps.map((one: Step) =>
      one.step === "settled" ? { ...one, amount_minor: "1" } : one,
    );
    const altered = await pages.open(`#/deal/${id}`, { ...answers, [timeline]: { steps } });
    await altered.locator(".proof-differs").waitFor();
    await says(
      await pages.open(`#/deal/${id}`, { ...answers, [timeline]: problem(422, "E_LIMIT") }),
      "Next step: Deliver",
    );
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
