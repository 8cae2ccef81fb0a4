// What somebody can answer to a task, what has to be filled in for it, and the record that it makes.
import { referenceDigest, type Shape, toHex } from "circula";
import type { NewRecord } from "../../draft/new_record.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { type Ask, afterDay, type Choice, dayS, digested, type Given } from "./choice.ts";
import type { Task } from "./task.ts";
import { titleChoices } from "./title_choices.ts";

/** Beside the acceptance days, before a hold may expire (docs/reference/records, 19 HOLD). */
const holdDays = 5;

export function choicesOf(task: Task, nowMs: number): readonly Choice[] {
  const { id, about } = task;
  switch (about.kind) {
    case "order":
      if (task.next.action === "sign_contract") return [signChoice(id, about.fields)];
      return task.next.action === "answer_order" ? orderChoices(id) : [];
    case "contract":
      return contractChoices(task, about.fields, about.n, nowMs);
    case "payout":
      if (task.next.action !== "pay") return [];
      return [
        {
          name: "paid",
          asks: [reference],
          record: (given) => ({
            body: "Payout",
            fields: { paid: { payout: id, bank_reference: referred(given) } },
          }),
        },
        {
          name: "returned",
          asks: [reference],
          record: (given) => ({
            body: "Payout",
            fields: { returned: { payout: id, bank_reference: referred(given) } },
          }),
        },
      ];
    case "recovery":
      return [
        {
          name: "revoke_key",
          asks: [{ name: "reason", kind: "text" }],
          record: ({ reason = "" }) => ({ body: "Key", fields: { revoke: { public_key: id, reason } } }),
        },
      ];
    case "decision":
    case "resolution": {
      const body = about.kind === "decision" ? "Govern" : "Resolution";
      const decision = about.hex;
      const agree: Choice = { name: "agree", record: () => ({ body, fields: { vote: { decision } } }) };
      const object: Choice = {
        name: "object",
        asks: [{ name: "reason", kind: "text" }],
        record: ({ reason = "" }) => ({ body, fields: { veto: { decision, reason } } }),
      };
      if (task.next.action === "object") return [object, agree];
      return task.next.action === "agree" ? [agree] : [];
    }
    default:
      return titleChoices(task);
  }
}

const reference: Ask = { name: "reference", kind: "text" };

function referred({ reference = "" }: Given): Shape<"DataDigest"> {
  const { digest, ...rest } = referenceDigest(reference);
  return { ...rest, digest: toHex(digest) };
}

function orderChoices(order: string): Choice[] {
  return [
    { name: "accept_order", record: () => ({ body: "Order", fields: { accept: { order } } }) },
    {
      name: "reject_order",
      asks: [{ name: "reason", kind: "text" }],
      record: ({ reason = "" }) => ({ body: "Order", fields: { reject: { order, reason } } }),
    },
  ];
}

/** A contract in one part. Several are agreed on with the command line. */
function signChoice(order: string, { total_minor, purpose }: Shape<"OrderState">): Choice {
  return {
    name: "sign",
    asks: [
      { name: "deliverBy", kind: "day" },
      { name: "acceptanceDays", kind: "number", initial: "5" },
      { name: "acts", kind: "acts", initial: "process,derive" },
      { name: "mode", kind: "mode", initial: "file" },
      ...(purpose ? [] : [{ name: "purpose", kind: "text" } as const]),
      { name: "licenceUntil", kind: "day" },
      { name: "arbitrator", kind: "arbitrator" },
      { name: "contractText", kind: "file" },
    ],
    record: (given) => ({
      body: "Contract",
      fields: {
        sign: {
          order,
          licence: {
            acts: (given.acts ?? "").split(",") as Shape<"LicenceAct">[],
            modes: [given.mode as Shape<"DeliveryMode">],
            purposes: [purpose || (given.purpose ?? "")],
            to_s: afterDay(given.licenceUntil),
            exclusivity: "none",
          },
          milestones: [
            { n: 1, amount_minor: total_minor, trigger: "delivery", due_s: afterDay(given.deliverBy) },
          ],
          total_minor,
          acceptance_days: Number(given.acceptanceDays),
          forum: given.arbitrator ?? "",
          text: digested(given.contractText),
        },
      },
    }),
  };
}

function contractChoices({ id, next }: Task, contract: Contract, milestone: number, nowMs: number): Choice[] {
  const part = { contract: id, milestone };
  const { amount_minor = "0", suspended } = contract.milestones[milestone - 1] ?? {};
  const score: Ask = { name: "score", kind: "percent", initial: "100" };
  const scored = ({ score = "0" }: Given) => ({ score_ppm: Math.round(Number(score) * 10_000) });
  const settle = (given: Given, more: Shape<"Settle"> = {}): NewRecord => ({
    body: "Settle",
    fields: { ...part, amount_minor, ...more, invoice: digested(given.invoice) },
  });
  const end: Choice = {
    name: "end",
    record: () => ({ body: "Contract", fields: { terminate: { contract: id } } }),
  };
  switch (next.action) {
    case "hold": {
      const lastDueS = Math.max(...contract.milestones.map(({ due_s }) => Number(due_s)), nowMs / 1000);
      const expires_s = String(Math.ceil(lastDueS) + (contract.acceptance_days + holdDays) * dayS);
      return [
        {
          name: "hold",
          record: () => ({ body: "Hold", fields: { place: { ...part, amount_minor, expires_s } } }),
        },
      ];
    }
    case "deliver":
    case "resume": {
      const process = `${id}.${milestone}`;
      return [
        {
          name: suspended ? "resume" : "start",
          asks: [
            { name: "mode", kind: "mode", initial: "file" },
            { name: "ownProcess", kind: "text", initial: process },
            { name: "buyersProcess", kind: "text", initial: process },
          ],
          record: (given) => ({
            body: "Delivery",
            fields: {
              ...part,
              start: {
                mode: given.mode as Shape<"DeliveryMode">,
                environment: "plain",
                provider_process: given.ownProcess ?? "",
                consumer_process: given.buyersProcess ?? "",
              },
            },
          }),
        },
      ];
    }
    case "finish":
    case "deliver_again":
      return [
        {
          name: "complete",
          asks: [{ name: "content", kind: "file" }],
          record: ({ content }) => ({
            body: "Delivery",
            fields: { ...part, complete: { content: digested(content) } },
          }),
        },
      ];
    case "accept":
      return [
        {
          name: "accept",
          asks: [score],
          record: (given) => ({ body: "Acceptance", fields: { ...part, accept: scored(given) } }),
        },
        {
          name: "reject",
          asks: [
            { ...score, initial: "0" },
            { name: "findings", kind: "file" },
          ],
          record: (given) => ({
            body: "Acceptance",
            fields: { ...part, findings: digested(given.findings), reject: scored(given) },
          }),
        },
      ];
    case "settle":
    case "settle_instead":
      return [
        { name: "settle", asks: [{ name: "invoice", kind: "file" }], record: (given) => settle(given) },
      ];
    case "report":
      return [
        {
          name: "report",
          asks: [
            { name: "acceptedOn", kind: "day" },
            { name: "invoice", kind: "file" },
          ],
          record: (given) => {
            const dayBeganS = Number(afterDay(given.acceptedOn)) - dayS;
            return settle(given, {
              accepted_at_s: String(Math.max(dayBeganS, Number(contract.signed_at_s))),
            });
          },
        },
      ];
    case "end":
      return [end];
    default:
      return [];
  }
}
