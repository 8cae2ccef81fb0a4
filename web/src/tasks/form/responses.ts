// The responses to each of the node's actions: a kind of form, the values that the task determines, and the inputs.

import { requiredAmount } from "circula";
import { hasTitles, plainAmount } from "circula/internal";
import standard from "../../../../definitions/contract_defaults.json";
import { offeredModes } from "../../ledger/deal/modes.ts";
import { holdExpiry } from "../../ledger/deal/schedule.ts";
import { isSubscription, subscriptionStart } from "../../ledger/deal/subscription.ts";
import { dayMs, isoDay, isoMoment } from "../../time.ts";
import { clearingResponders } from "./clearing_responses.ts";
import { type Item, milestoneState, stateOf } from "./items.ts";
import { operationResponders } from "./operation_responses.ts";
import type { Responder, TaskResponse } from "./response.ts";
import { securityResponders } from "./security_responses.ts";
import { sharingResponders } from "./sharing_responses.ts";
import { scheduleAssistant, subscriptionValues } from "./subscription_form.tsx";

/** The last day of a term that starts today. A term from 31 January ends with February. */
function lastDayAfter(months: number, nowMs: number): string {
  const today = new Date(isoDay(nowMs));
  const [year, month] = [today.getUTCFullYear(), today.getUTCMonth() + months];
  return isoDay(Math.min(Date.UTC(year, month, today.getUTCDate() - 1), Date.UTC(year, month + 1, 0)));
}

const milestone = ({ id, next }: Item) => ({ contract: id, milestone: String(next.milestone) });
const amountMinor = (item: Item) => item.agreedMinor ?? requiredAmount(item, "amountMinor");
const amount = (item: Item) => plainAmount(amountMinor(item), item.currency);

const releasePledge: Responder = ({ id }) => [
  { name: "releasePledge", kind: "pledge release", fixed: { "release.pledge": id } },
];

function contractTerms(item: Item, name: "sign" | "acceptAndSign"): TaskResponse {
  const order = stateOf(item, "order");
  const months = item.ordered?.unit === "month" ? order?.quantity : undefined;
  // The dates follow from the order's last day, but a buyer cannot extend them by keeping its order open for longer.
  const lastMs = Math.min(
    Number(order?.open_until_s ?? Infinity) * 1000 - 1,
    item.nowMs + standard.order_days * dayMs,
  );
  // Delivery must be due before the licence ends, even if that is after one month.
  const due_s = isoDay(months ? item.nowMs + 7 * dayMs : lastMs);
  const subscription = order &&
    isSubscription(item.ordered?.unit, offeredModes(item)) && {
      months: order.quantity,
      totalMinor: amountMinor(item),
      startS: subscriptionStart(item.orderedMs ?? item.nowMs, Number(order.open_until_s), item.nowMs),
    };
  const paths = (...names: string[]) => names.map((name) => `sign.${name}`);
  return {
    name,
    kind: "contract sign",
    fixed: { "sign.order": item.id },
    initial: {
      "sign.milestones": [{ amount_minor: amount(item), due_s }],
      "sign.acceptance_days": String(standard.acceptance_days),
      "sign.licence.acts": standard.acts,
      "sign.licence.modes": offeredModes(item),
      "sign.licence.to_s": months
        ? lastDayAfter(months, item.nowMs)
        : isoDay(lastMs + (standard.licence_days - standard.order_days) * dayMs),
      ...(subscription && subscriptionValues(subscription, item.currency)),
    },
    ...(subscription && {
      assistants: { "sign.milestones": scheduleAssistant(subscription, item.currency) },
    }),
    each: paths(
      "text",
      "milestones",
      "acceptance_days",
      "licence.acts",
      ...(order?.purpose ? [] : ["licence.purposes"]),
      "licence.modes",
      "licence.to_s",
      "forum",
    ),
    more: paths(
      "licence.territory",
      "licence.from_s",
      "licence.uses_max",
      "licence.retention_days",
      "cure_days",
    ),
  };
}

const hold: Responder = (item) => {
  const { milestones = [], acceptance_days = 0 } = stateOf(item, "contract") ?? {};
  const fixed = {
    "place.contract": item.id,
    "place.milestone": String(item.next.milestone),
    "place.amount_minor": amount(item),
    "place.expires_s": isoMoment(holdExpiry(milestones, acceptance_days, item.nowMs) * 1000),
  };
  return [{ name: "hold", kind: "hold place", fixed }];
};

const startDelivery: Responder = (item) => {
  const transfer = `${item.id}.${item.next.milestone}`;
  const initial = {
    "start.mode": item.licence?.terms?.modes?.[0],
    "start.environment": "plain",
    "start.provider_process": transfer,
    "start.consumer_process": transfer,
  };
  return [
    { name: "start", kind: "delivery start", fixed: milestone(item), initial, more: Object.keys(initial) },
  ];
};

const finishDelivery: Responder = (item) => {
  const responses: TaskResponse[] = [
    {
      name: "deliverFile",
      kind: "delivery complete",
      fixed: milestone(item),
      each: ["complete.content", "salt"],
    },
    { name: "deliverAccess", kind: "delivery complete", fixed: milestone(item), each: ["complete.endpoint"] },
  ];
  const mode = milestoneState(item)?.mode;
  if (mode === "api") responses.reverse();
  // The start has fixed the method, but a rejected delivery may need another.
  const isFixed = (mode === "file" || mode === "api") && item.next.action !== "deliver_again";
  return isFixed ? responses.slice(0, 1) : responses;
};

const countOf = ({ id, next }: Item) => ({ "count.contract": id, "count.milestone": String(next.milestone) });

const finalCount = (item: Item): TaskResponse => ({
  kind: "usage count",
  fixed: { ...countOf(item), "count.final": true },
  each: ["count.units", "count.log"],
});

const settlement = (item: Item): TaskResponse => ({
  kind: "settle",
  fixed: { ...milestone(item), amount_minor: amount(item) },
  each: ["invoice"],
});

const publication = ({ id }: Item): TaskResponse => ({
  name: "publish",
  kind: "certify notice",
  fixed: { "notice.subject": id },
});

const refusal = ({ id }: Item): TaskResponse => ({
  name: "refuse",
  kind: "certify refuse",
  fixed: { "refuse.subject": id },
  shared: ["refuse.reason", "refuse.note"],
});

/** Version 1, which rules 1 require, would silently shorten a term that is too long under later rules. */
const issue: Responder = (item) => {
  const isVersion1 = !hasTitles(item.rules);
  const path = (name: string) => (isVersion1 ? `issue.${name}` : `issue.issue.${name}`);
  const { applicants = [], rights = ["holding", "use", "operation"] } = item.registration ?? {};
  const isJoint = applicants.length > 1;
  const certificate: TaskResponse = {
    name: "issue",
    kind: isVersion1 ? "certify issue" : "TitleDecision.issue",
    fixed: { [path("subject")]: item.id },
    initial: { [path("valid_to_s")]: isoDay(item.nowMs + standard.certificate_days * dayMs) },
    shared: [path("valid_to_s")],
    each: isJoint ? rights.map(path) : [],
    more: [
      ...(isVersion1 ? [] : ["issue.national_no", "issue.beside_because"]),
      ...(isJoint ? [] : rights.map(path)),
    ],
  };
  return [certificate, refusal(item)];
};

const decideObjection: Responder = ({ id }) => [
  {
    name: "dismiss",
    kind: "objection resolve",
    fixed: { "resolve.objection": id },
    each: ["resolve.reason"],
  },
  {
    name: "uphold",
    kind: "objection resolve",
    fixed: { "resolve.objection": id, "resolve.upheld": true },
    each: ["resolve.reason", "resolve.document"],
  },
];

const ruleOnDispute: Responder = ({ id }) => [
  {
    kind: "dispute rule",
    fixed: { "rule.dispute": id },
    each: ["rule.price_minor", "rule.document"],
    more: ["rule.end_licence"],
  },
];

function onProposal({ kind, subject }: Item, name: "agree" | "veto" | "enact"): TaskResponse {
  const operation = name === "agree" ? "vote" : name;
  return {
    ...(name !== "enact" && { name }),
    kind: kind === "decision" ? `decision ${name}` : `Resolution.${operation}`,
    fixed: { [`${operation}.decision`]: subject.split("/")[1] },
    each: name === "veto" ? ["veto.reason"] : [],
  };
}

const responders: Readonly<Record<string, Responder>> = {
  answer_order: (item) => [
    ...(item.acceptsAlone ? [contractTerms(item, "acceptAndSign")] : []),
    { name: "acceptOrder", kind: "order accept", fixed: { "accept.order": item.id } },
    {
      name: "rejectOrder",
      kind: "order reject",
      fixed: { "reject.order": item.id },
      shared: ["reject.reason"],
    },
  ],
  sign_contract: (item) => [contractTerms(item, "sign")],
  hold,
  deliver: startDelivery,
  resume: startDelivery,
  finish: finishDelivery,
  deliver_again: finishDelivery,
  start_metering: (item) => [
    { name: "startMetering", kind: "usage count", fixed: { ...countOf(item), "count.units": "0" } },
  ],
  final_count: (item) => [finalCount(item)],
  confirm_count: (item) => [{ ...finalCount(item), name: "confirmCount" }],
  end: ({ id }) => [{ kind: "contract terminate", fixed: { "terminate.contract": id } }],
  accept: (item) =>
    (["accept", "reject"] as const).map((name) => ({
      name,
      kind: `acceptance ${name}`,
      fixed: milestone(item),
      initial: { [`${name}.score_ppm`]: name === "accept" ? "100" : "0" },
      shared: [`${name}.score_ppm`],
      each: name === "reject" ? ["findings"] : [],
    })),
  send_invoice: (item) => {
    const author = stateOf(item, "contract")?.exchange ?? "";
    const unrehearsed = { signers: [{ oid: author, usages: ["finance"], count: 1 }], skipsDryRun: true };
    return [{ ...settlement(item), name: "sendInvoice", author, unrehearsed }];
  },
  close_period: ({ id, next: { scope } }) => [
    { kind: "close", fixed: { agreement: id, from_s: scope?.from, to_s: scope?.to } },
  ],
  settle: (item) => [settlement(item)],
  settle_instead: (item) => [settlement(item)],
  report: (item) => [
    {
      ...settlement(item),
      initial: { accepted_at_s: isoMoment(item.nowMs - (item.nowMs % 1000)) },
      shared: ["accepted_at_s"],
    },
  ],

  reply_dispute: ({ id }) => [
    { kind: "dispute reply", fixed: { "reply.dispute": id }, each: ["reply.evidence"] },
  ],
  rule_dispute: ruleOnDispute,
  rule_instead: ruleOnDispute,

  pay: ({ id }) =>
    (["paid", "returned"] as const).map((name) => ({
      name,
      kind: `payout ${name}`,
      fixed: { [`${name}.payout`]: id },
      each: [`${name}.bank_reference`],
    })),
  pay_residual: (item) => {
    const [, payee = "", exchange = "", currency = ""] = item.id.split(/[@/]/);
    const fixed = { "residual.payee": payee, "residual.exchange": exchange, "residual.currency": currency };
    const initial = { "residual.amount_minor": amount(item) };
    return [
      {
        kind: "payout residual",
        fixed,
        initial,
        each: [...Object.keys(initial), "residual.account", "residual.approver"],
      },
    ];
  },
  ...clearingResponders,
  take_over: ({ id }) => [
    {
      name: "takeOver",
      kind: "payout take-over",
      fixed: { "take_over.payout": id },
      each: ["take_over.approver"],
    },
  ],

  // Publishing needs no separate acceptance.
  accept_application: (item) => [
    publication(item),
    { name: "admit", kind: "certify accept", fixed: { "accept.subject": item.id } },
    refusal(item),
  ],
  examine: (item) => [publication(item), refusal(item)],
  issue,
  answer_request: ({ id }) => [
    { name: "approve", kind: "certify answer", fixed: { "answer.title_request": id } },
    {
      name: "refuse",
      kind: "certify answer",
      fixed: { "answer.title_request": id, "answer.refused": true },
      each: ["answer.reason"],
    },
  ],
  renew_title: ({ id }) => [{ kind: "title renew", fixed: { "renew.subject": id }, each: ["renew.to_s"] }],
  decide_objection: decideObjection,
  decide_instead: decideObjection,
  reply_objection: ({ id }) => [
    {
      kind: "objection reply",
      fixed: { "reply.objection": id },
      each: ["reply.note"],
      more: ["reply.evidence"],
    },
  ],

  release_pledge: releasePledge,
  review_pledge: (item) => releasePledge(item).map((response) => ({ ...response, name: "releaseEarly" })),
  enforce_pledge: (item) => [
    {
      name: "enforcePledge",
      kind: "pledge enforce",
      fixed: { "enforce.pledge": item.id },
      each: ["enforce.to", "enforce.document"],
      more: ["enforce.regulator", "enforce.ppm"],
    },
    ...releasePledge(item),
  ],

  revoke_mandate: ({ id }) => [{ kind: "delegate revoke", fixed: { "revoke.mandate": id } }],
  review_policy: () => [{ name: "cancelPolicy", kind: "approval-policy cancel", fixed: {} }],
  ...securityResponders,
  ...operationResponders,
  ...sharingResponders,

  review_recovery: ({ id }) => [
    { name: "revokeKey", kind: "key revoke", fixed: { "revoke.public_key": id }, each: ["revoke.reason"] },
  ],
  agree: (item) => [onProposal(item, "agree")],
  object: (item) => [onProposal(item, "veto"), onProposal(item, "agree")],
  enact: (item) => [onProposal(item, "enact")],
};

const rulings = [
  "decide_objection",
  "decide_instead",
  "answer_request",
  "answer_share",
  "review_entry",
  "object",
];

/** A ruling on another organisation's case has no default response, unlike a routine step of a deal or registration. */
export const isRuling = ({ next }: Item) => rulings.includes(next.action);

/** Empty for an action that this version does not know. */
export function responsesTo(item: Item): TaskResponse[] {
  const { action } = item.next;
  return (Object.hasOwn(responders, action) && responders[action]?.(item)) || [];
}
