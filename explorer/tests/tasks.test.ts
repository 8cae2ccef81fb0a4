import { readFileSync } from "node:fs";
import { buildRecord, fromView, type Json, type MessageType, Org, recordTypes, toHex } from "circula";
import { expect, test } from "vitest";
import type { Contract } from "../src/ledger/deal/contract.ts";
import type { Choice, Given } from "../src/pages/tasks/choice.ts";
import { choicesOf } from "../src/pages/tasks/choices.ts";
import type { About, Task } from "../src/pages/tasks/task.ts";
import { nodes, recoveryTask, status, subject, task } from "./answers.ts";
import { type Answers, barriers, describePages, type View } from "./browser.ts";

/** Responses for a buyer with deals in every state, on 4 May 2026 at 9:00. */
const recorded = JSON.parse(readFileSync(new URL("recorded/tasks.json", import.meta.url), "utf8"));
const answers = { ...recorded, "/v1/status": status, "/v1/nodes": nodes };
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
  signed_at_s: seconds("2026-05-01T12:00:00"),
  acceptance_days: 5,
  milestones: [
    { amount_minor: "600000", due_s: seconds("2026-06-01T00:00:00") },
    { amount_minor: "400000", due_s: seconds("2026-07-01T00:00:00") },
  ],
} as unknown as Contract;
const part: About = { kind: "contract", fields: contract, n: 1 };

const filled: Given = {
  reason: "not ours",
  reference: "T-17",
  invoice: "ab".repeat(32),
  content: "ab".repeat(32),
  findings: "ab".repeat(32),
  ruling: "ab".repeat(32),
  contractText: "ab".repeat(32),
  score: "98.5",
  deliverBy: "2026-06-30",
  licenceUntil: "2027-12-31",
  validUntil: "2030-12-31",
  acceptedOn: "2026-05-01",
  acceptanceDays: "5",
  acts: "process,derive",
  mode: "file",
  arbitrator: "91990000000000012C",
  refusal: "source",
};

const choicesFor = (act: string, about: About, of = id) =>
  choicesOf({ id: of, next: task(act, []), about } satisfies Task, nowMs);

/** The fields that the ledger gets; fails where a record has no such field. */
function recordOf(choice: Choice | undefined) {
  const { body, fields } = choice?.record(filled) ?? {};
  const type = recordTypes.find((known) => known.body.name === body)?.body as MessageType<object>;
  fromView(type, fields as Json);
  return fields;
}

test("money is held as long as the ledger asks: the acceptance days and five more after the last delivery", () => {
  expect(recordOf(choicesFor("hold", part)[0])).toMatchObject({
    place: { milestone: 1, amount_minor: "600000", expires_s: seconds("2026-07-11T00:00:00") },
  });
});

test("a day that somebody chooses belongs to the time that they have", () => {
  const order = { total_minor: "1000000", purpose: "traffic-planning" };
  const [sign] = choicesFor(
    "sign_contract",
    { kind: "order", fields: order } as About,
    `or-${"0".repeat(26)}`,
  );
  expect(recordOf(sign)).toMatchObject({
    sign: {
      milestones: [{ due_s: seconds("2026-07-01T00:00:00"), amount_minor: "1000000" }],
      licence: { to_s: seconds("2028-01-01T00:00:00"), purposes: ["traffic-planning"] },
    },
  });
  // The deal was made at noon.
  expect(recordOf(choicesFor("report", part)[0])).toMatchObject({
    accepted_at_s: seconds("2026-05-01T12:00:00"),
  });
});

const title: About = { kind: "title", applicants: ["91990000000000007T"], rights: ["holding", "use"] };
const objection = { kind: "objection", fields: {} } as const;
const payout = { kind: "payout", fields: {} } as About;
const decision = { kind: "resolution", hex: "ab".repeat(16) } as const;

test.each([
  ["answer_order", { kind: "order", fields: {} } as About, `or-${"0".repeat(26)}`, 2],
  ["deliver", part, id, 1],
  ["resume", part, id, 1],
  ["finish", part, id, 1],
  ["deliver_again", part, id, 1],
  ["accept", part, id, 2],
  ["settle", part, id, 1],
  ["settle_instead", part, id, 1],
  ["end", part, id, 1],
  ["pay", payout, `po-${"0".repeat(26)}`, 2],
  ["decide_objection", objection, `ob-${"0".repeat(26)}`, 2],
  ["decide_instead", objection, `ob-${"0".repeat(26)}`, 2],
  ["reply_objection", objection, `ob-${"0".repeat(26)}`, 1],
  ["answer_request", { kind: "title_request", fields: {} } as const, `tr-${"0".repeat(26)}`, 2],
  ["accept_application", title, asset, 2],
  ["examine", title, asset, 2],
  ["issue", title, asset, 2],
  // Whose shares are which is for the registrar to say.
  ["issue", { ...title, applicants: ["91990000000000007T", "91990000000000008X"] }, asset, 1],
  ["review_recovery", { kind: "recovery", fields: {} } as About, "ab".repeat(32), 1],
  ["agree", decision, `rs-${"0".repeat(26)}`, 1],
  ["object", decision, `rs-${"0".repeat(26)}`, 2],
] as const)("to %s there are records for every answer", (act, about, of, count) => {
  const choices = choicesFor(act, about, of);
  expect(choices.map(recordOf)).toHaveLength(count);
});

describePages("tasks", (pages) => {
  const open = async (view: View = {}, given: Answers = answers) => {
    const page = await pages.open("#/tasks", given, view);
    await page.evaluate(() => sessionStorage.setItem("circula-session", "token"));
    await page.reload();
    return page;
  };

  test("counts what waits and marks what is late, the nearest deadline first", async () => {
    const page = await open();
    const sentence =
      "4 tasks wait for you, 1 of them late. Next: accept or reject the delivery (Traffic index) by 6 May 2026, 12:00.";
    await page.locator("h1", { hasText: sentence }).waitFor();
    const rows = await page.getByRole("table").first().getByRole("row").allInnerTexts();
    const [late, next] = rows.slice(1).map((row) => row.replaceAll(/\s+/g, " "));
    expect(late).toMatch(/^Put the money on hold .* 26 April 2026 ⚠\ufe0e late either party may terminate/);
    expect(next).toMatch(/^Accept or reject the delivery .* the delivery is deemed accepted$/);
    expect(await barriers(page)).toEqual([]);
  });

  test("asks for what an answer needs, on a phone and in Chinese", async () => {
    const page = await open({ language: "zh", width: 390 });
    await page.getByRole("link", { name: "验收或拒收" }).click();
    await page.getByRole("radio", { name: "拒收" }).check();
    await page.getByLabel("问题说明文件").waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });

  test("a regulator decides on an objection when the registrar is late", async () => {
    const late = subject("objection/ob-1", { subject: asset, objector: "91990000000000007T" });
    const tasks = [
      task("decide_instead", [reader], "2026-05-01T00:00", { role: "regulator", overdue: true }),
    ];
    const page = await open({}, withSubjects({ ...late, tasks }));
    await page.locator("h1", { hasText: "5 tasks wait for you, 2 of them late" }).waitFor();
    await page.getByRole("link", { name: "Decide on the overdue objection" }).click();
    const sentence = "You are to decide on the overdue objection.";
    await page.locator("h1", { hasText: sentence }).waitFor();
    await page.getByRole("radio", { name: "Reject the objection" }).waitFor();
  });

  test.each(["pledge/pl-1", "payout/po-1"])("shows an unknown action on %s without a form", async (key) => {
    const more = { otherwise: "lender_may_enforce", blocked: { code: "E_FROZEN", detail: "" } };
    const tasks = [task("repay_loan", [reader], "2026-06-01T00:00", more)];
    const page = await open({}, withSubjects({ ...subject(key, {}), tasks }));
    await page.getByRole("link", { name: "Repay loan (currently blocked: E_FROZEN)" }).click();
    await page.locator("h1", { hasText: "repay loan by 31 May 2026, or lender may enforce" }).waitFor();
    await page.getByText("circula draft").waitFor();
  });

  test("shows a draft from the approval inbox, and how to sign it", async () => {
    const key = `approval/ap-${"0".repeat(26)}`;
    const draft = toHex(buildRecord(Org, { reinstate: { oid: reader } }, { author: new Uint8Array(32) }));
    const waiting = { ...subject(key, { draft }), tasks: [task("sign_draft", [reader])] };
    const page = await open({ width: 390 }, withSubjects(waiting));
    await page.getByRole("link", { name: "Sign or decline the draft" }).click();
    await page.getByText(new RegExp(`^Reinstate .*${reader}`)).waitFor();
    await page.getByText(`circula approval give ${waiting.id}`).waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await barriers(page)).toEqual([]);
  });

  test("offers to revoke a pending recovery key", async () => {
    const page = await open({}, withSubjects(recoveryTask(reader)));
    await page.getByRole("link", { name: "Review a recovery key" }).click();
    await page.getByRole("alert").getByText("registered a new officer key").waitFor();
    await page.getByRole("button", { name: "Revoke the key" }).waitFor();
    expect(await barriers(page)).toEqual([]);
  });

  test("warns the bank about a payout from a frozen account", async () => {
    const fields = { status: "ordered", payee: "91990000000000006P", amount_minor: "50000", currency: "CNY" };
    const frozen_by = { reg_order: `ro-${"0".repeat(26)}`, regulator: "91990000000000007T" };
    const payout = (key: string) => ({ ...subject(key, fields), tasks: [task("pay", [reader])] });
    const page = await open({}, withSubjects(payout("payout/po-1"), { ...payout("payout/po-2"), frozen_by }));
    await page.getByRole("link", { name: "Pay out the money", exact: true }).waitFor();
    await page.getByRole("link", { name: "Pay out the money (account FROZEN)" }).click();
    await page.getByRole("alert").getByText("Consult the regulator").waitFor();
  });

  test("is for whoever is signed in", async () => {
    const page = await pages.open("#/tasks", answers);
    expect(await page.locator("h1").innerText()).toContain("Sign in to see it");
  });
});
