import { readFileSync } from "node:fs";
import { ledgerTerms } from "circula";
import { expect, test, vi } from "vitest";
import waits from "../../definitions/waits.json";
import { forms } from "../src/forms/catalogue.ts";
import { formSpec } from "../src/forms/spec.ts";
import { pages } from "../src/shell/pages.ts";
import type { Item } from "../src/tasks/form/items.ts";
import { responsesTo } from "../src/tasks/form/responses.ts";
import { toTask } from "../src/tasks/task.ts";
import { nodes, recoveryTask, status, subject, task } from "./answers.ts";
import { type Answers, barriers, describePages, type View, waitMs } from "./browser.ts";

vi.stubGlobal("localStorage", { "circula-language": "en" });

/** Responses for a buyer with deals in every state, on 4 May 2026 at 9:00. */
const recorded = JSON.parse(readFileSync(new URL("recorded/tasks.json", import.meta.url), "utf8"));
const answers = {
  ...recorded,
  "/v1/status": { ...status, rules: { in_force: 3 } },
  "/v1/nodes": nodes,
  "/v1/related": { subjects: [] },
};
const nowMs = Number(recorded["/v1/clock"].ledger_time_ms);
const reader: string = recorded["/v1/whoami"].oid;
const withSubjects = (...more: object[]) => ({
  ...answers,
  "/v1/tasks": { subjects: [...recorded["/v1/tasks"].subjects, ...more] },
});
const seconds = (time: string) => String(Date.parse(`${time}+08:00`) / 1000);

const id = `ct-${"0".repeat(26)}`;
const asset = `as-${"0".repeat(26)}`;
const contract = {
  currency: "CNY",
  acceptance_days: 5,
  milestones: [
    { amount_minor: "600000", due_s: seconds("2026-06-01T00:00:00") },
    { amount_minor: "400000", due_s: seconds("2026-07-01T00:00:00") },
  ],
};

function responses(action: string, key = `contract/${id}`, rules = 3) {
  const recipient = /^attest_(risk|export)$/.test(action) && { client: reader, recipient: reader };
  const scope = action.startsWith("attest_") ? { subject: asset, ...recipient } : undefined;
  const next = task(action, [], undefined, { milestone: 1, scope });
  return responsesTo({ ...toTask({ ...subject(key, contract), tasks: [next] }, next, reader), nowMs, rules });
}

const formActions = Object.entries(waits).flatMap(([action, { screen }]) =>
  screen === "task" ? action : [],
);

test("every wait has a label, and a screen that is a page or a task form", () => {
  expect(Object.keys(waits).sort()).toEqual(Object.keys(ledgerTerms.en.task_actions).sort());
  for (const [action, { screen, meanwhile, actor }] of Object.entries(waits)) {
    expect(ledgerTerms.en.task_outcomes, action).toHaveProperty(meanwhile);
    expect(["task", ...Object.keys(pages)], action).toContain(screen.split(/[/?]/)[0]);
    if (["buyer", "seller", "partner", "member"].includes(actor)) expect(screen, action).not.toMatch(/^new/);
  }
});

test.each(formActions.filter((action) => !["renew_attestation", "confirm_account"].includes(action)))(
  "every response to %s supplies the required fields of an existing form",
  (action) => {
    const all = [...responses(action), ...responses(action, "decision/00", 1)];
    expect(all).not.toEqual([]);
    for (const { kind, fixed, initial, shared = [], each = [], more = [] } of all) {
      const fields = forms.get(kind)?.fields ?? [];
      const used = [...Object.keys({ ...fixed, ...initial }), ...shared, ...each, ...more];
      expect(
        formSpec(kind, { by: "" }).inputs.map(({ path }) => path),
        kind,
      ).toEqual(expect.arrayContaining(used));
      expect(
        fields.filter(({ path, required }) => required && !used.includes(path)),
        kind,
      ).toEqual([]);
    }
  },
);

test.each(["hold", "settle", "sign_contract", "pay_clearing"])("%s requires an amount", (action) => {
  const next = task(action, [], undefined, { milestone: 1 });
  const item = toTask({ ...subject(`contract/${id}`, { milestones: [] }), tasks: [next] }, next, reader);
  expect(() => responsesTo({ ...item, nowMs, rules: 3 })).toThrow("expected an amount");
});

test("a hold outlasts the last due date by the acceptance period and five days", () => {
  expect(responses("hold")[0]?.fixed).toEqual({
    "place.contract": id,
    "place.milestone": "1",
    "place.amount_minor": "6000.00",
    "place.expires_s": "2026-07-11T00:00:00+08:00",
  });
});

test("a contract's defaults follow the order, the product and the listing", () => {
  const next = task("sign_contract", []);
  const defaults = (day: string, quantity: number, extras: Pick<Item, "ordered" | "details">) => {
    const order = toTask(
      {
        ...subject("order/or-1", {
          quantity,
          currency: "CNY",
          total_minor: "100",
          open_until_s: seconds("2027-04-01T00:00:00"),
        }),
        tasks: [next],
      },
      next,
      reader,
    );
    return responsesTo({ ...order, ...extras, nowMs: Date.parse(day), rules: 3 })[0]?.initial;
  };
  expect(defaults("2026-12-01", 1, { ordered: { kind: "privacy_compute" } })).toMatchObject({
    "sign.licence.modes": [],
  });
  const ordered = { kind: "api", unit: "month" } as const;
  expect(defaults("2026-12-01", 2, { ordered })).toMatchObject({
    "sign.licence.to_s": "2027-01-31",
    "sign.licence.modes": ["api"],
    "sign.licence.acts": ["view", "query", "download", "process"],
  });
  expect(defaults("2026-01-31", 1, { ordered })).toMatchObject({
    "sign.licence.to_s": "2026-02-28",
    "sign.milestones": [{ due_s: "2026-02-07" }],
  });
  expect(defaults("2026-05-10", 2, { ordered: { kind: "api" }, details: { modes: ["file"] } })).toMatchObject(
    {
      "sign.licence.to_s": "2027-05-10",
      "sign.licence.modes": ["file"],
      "sign.licence.acts": ["view", "query", "download", "process"],
    },
  );
});

const payout = (key: string, more = {}) => ({
  ...subject(key, { status: "ordered", payee: "91990000000000006P", amount_minor: "50000", currency: "CNY" }),
  tasks: [task("pay", [reader])],
  ...more,
});

describePages("tasks", (pages) => {
  const open = (view: View = {}, given: Answers = answers, at = "#/tasks") =>
    pages.open(`#/sign-in/abc?next=${encodeURIComponent(at)}`, given, view);

  test("counts tasks, marks overdue ones and puts the oldest first", async () => {
    const page = await open();
    await page.locator(".key-figures", { hasText: /Open tasks\s*4\s*Overdue\s*1\s*Due/ }).waitFor();
    const rows = await page.getByRole("table").first().getByRole("row").allInnerTexts();
    const [late, next] = rows.slice(1).map((row) => row.replaceAll(/\s+/g, " ").trim());
    expect(late).toMatch(/^Fund the contract Overdue .* 26 April 2026 .* either party may terminate/);
    expect(next).toMatch(
      /^Accept or reject the delivery .* 6 May 2026, 12:00 .* the delivery is deemed accepted$/,
    );
    expect(await barriers(page)).toEqual([]);
  });

  test.each([
    ["#/", /View all \(4\)/],
    ["#/inbox", /Open tasks\s*4/],
  ])("%s has the menu's count, which omits optional actions", async (at, text) => {
    const optional = {
      ...subject("loan/ln-1", {}),
      tasks: [{ ...task("repay_loan", [reader]), optional: true }],
    };
    const page = await open({}, withSubjects(optional), at);
    await page.getByRole("link", { name: /^To do\s*4$/ }).waitFor();
    await page.locator("main", { hasText: text }).waitFor();
  });

  test("requires the inputs of the selected response, on a phone and in Chinese", async () => {
    const page = await open({ language: "zh", width: 390 });
    await page.getByRole("link", { name: "验收或拒收", exact: true }).click();
    await page.getByRole("radio", { name: "拒收" }).check();
    await page.getByRole("button", { name: "核对" }).click();
    await page.locator("input[type=file][aria-invalid=true]").waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });

  test("a regulator decides on an objection when the registrar is late", async () => {
    const late = subject("objection/ob-1", {
      subject: asset,
      objector: "91990000000000007T",
      note: "We collected it",
    });
    const tasks = [
      task("decide_instead", [reader], "2026-05-01T00:00", { role: "regulator", overdue: true }),
    ];
    const page = await open(
      {},
      {
        ...withSubjects({ ...late, tasks }),
        [`/v1/subjects/title/${asset}`]: subject(`title/${asset}`, { applicants: [reader] }),
      },
    );
    await page.locator(".key-figures", { hasText: /Open tasks\s*5\s*Overdue\s*2/ }).waitFor();
    await page.getByRole("link", { name: "Decide on the overdue objection", exact: true }).click();
    await page.getByText("We collected it").waitFor();
    await page.locator(".facts").getByText("Applicant").waitFor();
    await page.getByRole("button", { name: "Review" }).click();
    await page.getByText("Choose a decision.").waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByRole("radio", { name: "Reject the objection" }).check();
    await page.getByLabel("Reason").waitFor();
  });

  test("a sharing request shows its conditions and the lack of erasure, and has no default answer", async () => {
    const request = subject("share/sh-1", { catalogue: "en-1", attribute: "conditional" });
    const given = {
      ...withSubjects({ ...request, tasks: [task("answer_share", [reader])] }),
      "/v1/subjects/catalogue/en-1": subject("catalogue/en-1", {
        content: { conditions: "Tax relief only" },
      }),
    };
    const page = await open({}, given);
    await page.locator("a[href$='/answer_share']").first().click();
    await page.locator(".facts", { hasText: /Tax relief only.*may keep the data/ }).waitFor();
    expect(await page.getByLabel("Grant the request").isChecked()).toBe(false);
  });

  test.each(["loan/ln-1", "payout/po-1"])(
    "an unknown action on %s leads to the object and all forms",
    async (key) => {
      const more = { otherwise: "lender_may_enforce", blocked: { code: "E_FROZEN", detail: "" } };
      const tasks = [task("repay_loan", [reader], "2026-06-01T00:00", more)];
      const page = await open({}, withSubjects({ ...subject(key, {}), tasks }));
      await page
        .locator("tr", { hasText: /Blocked.*frozen/i })
        .getByRole("link", { name: "Repay loan" })
        .click();
      await page.getByText(/This task is blocked: .*frozen/i).waitFor();
      await page.locator(".facts", { hasText: /31\sMay\s2026.*lender may enforce/ }).waitFor();
      await page.locator(`main a[href='#/object/${key}']`).waitFor();
      await page.locator("main a[href='#/new']").waitFor();
    },
  );

  test("links drafts to the inbox, also from their former address", async () => {
    const drafts = ["sign_draft", "submit_draft", "redraft"].map((action, index) => ({
      ...subject(`approval/ap-${index}`, {}),
      tasks: [task(action, [reader])],
    }));
    const page = await open({}, withSubjects(...drafts));
    for (const draft of drafts) await page.locator(`td a[href='#/inbox/${draft.id}']`).waitFor();
    await page.evaluate(() => location.assign("#/tasks/ap-0/sign_draft"));
    await page.waitForURL((url) => url.hash === "#/inbox/ap-0");
  });

  test("offers to revoke a pending recovery key", async () => {
    const page = await open({}, withSubjects(recoveryTask(reader)));
    await page.getByRole("alert").getByRole("link", { name: "Review key" }).click();
    await page.getByRole("heading", { name: "Revoke the key" }).waitFor();
    await page.getByRole("alert").getByText("registered a new officer key").waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("warns the bank about a frozen account, and keeps its payout out of batches", async () => {
    const frozen_by = { reg_order: `ro-${"0".repeat(26)}`, regulator: "91990000000000007T" };
    const page = await open(
      {},
      withSubjects(payout("payout/po-1"), payout("payout/po-2", { frozen_by }), payout("payout/po-3")),
    );
    const row = page.locator("tr", { hasText: "Account frozen" });
    expect(await row.getByRole("checkbox").isDisabled()).toBe(true);
    const [file] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download CSV" }).first().click(),
    ]);
    expect(readFileSync(await file.path(), "utf8")).toContain(
      "Pay out the money (account FROZEN),po-2,organisation 91990000000000006P,500.00 CNY,",
    );
    await row.getByRole("link", { name: "Pay out the money" }).click();
    await page.getByRole("alert").getByText("Consult the regulator").waitFor();
    await page.evaluate(() => location.assign("#/tasks/batch/pay?of=po-1,po-2,po-3"));
    await page.getByText("1 of the selected tasks can no longer be included.").waitFor();
    await page.getByRole("heading", { name: "For all items (2)" }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("limits a batch to 50 tasks with the same action, and keeps the selection when the list refreshes", async () => {
    const given = withSubjects(...Array.from({ length: 50 }, (_, index) => payout(`payout/po-${index}`)));
    const page = await open({}, given);
    await page.clock.install();
    await page.reload();
    await page.getByText("To select all tasks of one type").waitFor();
    await page.getByRole("checkbox", { name: "Pay out the money" }).first().check();
    await page.getByRole("checkbox", { name: "Accept or reject the delivery", disabled: true }).waitFor();
    given["/v1/tasks"].subjects.push(payout("payout/po-50"));
    await page.clock.fastForward(10_000);
    await page.getByRole("button", { name: "Select first 50" }).click();
    await page.getByRole("link", { name: "Process 50 selected" }).click();
    await expect.poll(() => page.getByLabel("Bank reference").count(), { timeout: waitMs }).toBe(50);
  });

  test("warns that a rule fault hid some tasks", async () => {
    const page = await open({}, { ...answers, "/v1/tasks": { ...recorded["/v1/tasks"], incomplete: true } });
    await page.getByText("Some tasks or duties are missing").waitFor();
  });

  test("reports a task that no longer exists", async () => {
    const page = await open({}, answers, "#/tasks/po-1/pay");
    await page.getByRole("heading", { name: "Task not found" }).waitFor();
  });

  test("requires a session", async () => {
    const page = await pages.open("#/tasks", answers);
    expect(await page.locator("h1").innerText()).toBe("Sign-in required");
  });
});
