// Who acts next, state by state, as docs/reference/records has it: sections 9, 16, 17, 20, 22, 23, 29 and "Decisions about titles".
import { expect, test } from "vitest";
import { type Contract, insteadOf, nextOfMilestone, openMilestones } from "../src/ledger/deal/contract.ts";
import { nextOfDecision } from "../src/ledger/deal/decisions.ts";
import { stepsOf } from "../src/ledger/deal/steps.ts";
import {
  nextOfApplication,
  nextOfObjection,
  nextOfOrder,
  nextOfPayout,
  nextOfRequest,
} from "../src/ledger/deal/waiting.ts";
import { workingDaysAfter } from "../src/ledger/deal/working_days.ts";

const ms = (time: string) => Date.parse(`${time}:00+08:00`);
const seconds = (time: string) => String(ms(time) / 1000);
const now = ms("2026-05-04T09:00");
const calendar = { holidays: [], workdays: [] };

const unset = {
  amount_minor: "1000000",
  trigger: "delivery",
  settled_minor: "0",
  accepted_at_s: "0",
  event: "",
  due_s: seconds("2026-06-01T00:00"),
  suspended: false,
  delivered_at_s: "0",
  accept_until_s: "0",
  deemed: false,
  cure_until_s: "0",
  mode: "file",
  trade_certificate: "",
  rejected: false,
} as const;

const contract = (milestone: object, deal: object = {}) =>
  ({
    seller: "seller",
    buyer: "buyer",
    exchange: "exchange",
    total_minor: "1000000",
    currency: "CNY",
    milestones: [{ ...unset, ...milestone }],
    ...deal,
  }) as unknown as Contract;

const due = ms("2026-06-01T00:00");
const passed = { due_s: seconds("2026-05-01T00:00") };
const free = { total_minor: "0" };
const cure = { cure_until_s: seconds("2026-06-11T09:00") };
const delivered = { status: "delivered", accept_until_s: seconds("2026-05-06T12:00") };
const silent = { status: "delivered", accept_until_s: seconds("2026-05-04T08:00") };

test.each([
  ["signed", {}, {}, ["hold", ["buyer"], due, "either_may_end"]],
  ["signed", {}, free, ["deliver", ["seller"], due, "either_may_end"]],
  ["signed", {}, { exchange: "" }, ["report", ["seller", "buyer"], undefined, undefined]],
  ["funded", {}, {}, ["deliver", ["seller"], due, "buyer_may_end"]],
  ["funded", passed, {}, ["deliver", ["seller"], ms("2026-05-01T00:00"), "buyer_may_end"]],
  ["delivering", {}, {}, ["finish", ["seller"], due, "buyer_may_end"]],
  ["delivering", { suspended: true }, {}, ["resume", ["seller"], due, "buyer_may_end"]],
  ["delivering", cure, {}, ["finish", ["seller"], ms("2026-06-11T09:00"), "buyer_may_end"]],
  [
    "delivering",
    { ...cure, rejected: true },
    {},
    ["deliver_again", ["seller"], ms("2026-06-11T09:00"), "either_may_end"],
  ],
  [
    "delivering",
    { rejected: true, cure_until_s: seconds("2026-05-04T09:00") },
    {},
    ["end", ["seller", "buyer"], undefined, undefined],
  ],
  ["delivered", delivered, {}, ["accept", ["buyer"], ms("2026-05-06T12:00"), "counts_as_accepted"]],
  // Monday, and three working days on.
  ["delivered", silent, {}, ["settle", ["exchange"], ms("2026-05-08T00:00"), "seller_may_settle"]],
  ["delivered", silent, free, undefined],
  // Friday: a weekend lies between.
  [
    "accepted",
    { accepted_at_s: seconds("2026-05-01T12:00") },
    {},
    ["settle", ["exchange"], ms("2026-05-07T00:00"), "seller_may_settle"],
  ],
  ["settled", {}, {}, undefined],
  ["settled", {}, { exchange: "" }, undefined],
  ["closed", {}, free, undefined],
  ["terminated", {}, {}, undefined],
])("a milestone that is %s %j %j", (status, fields, deal, expected) => {
  const given = contract({ status, ...fields }, deal);
  const next = nextOfMilestone(given, given.milestones[0] as Contract["milestones"][number], now, calendar);
  expect(next && [next.act, next.who, next.untilMs, next.otherwise]).toEqual(expected);
});

test("of several milestones the nearest deadline comes first", () => {
  const later = { ...unset, status: "funded" };
  const nearer = { ...unset, ...delivered };
  const done = { ...unset, status: "settled" };
  const open = openMilestones(contract({}, { milestones: [done, later, nearer] }), now, calendar);
  expect(open.map(({ n }) => n)).toEqual([3, 2]);
});

test("working days leave out weekends and holidays, and count weekends with work", () => {
  const day = (date: string) => Date.parse(`${date}T00:00:00Z`) / 86_400_000;
  const after = (from: string, count: number, special = {}) =>
    new Date(workingDaysAfter(ms(from), count, { ...calendar, ...special }) + 8 * 3_600_000).toISOString();
  expect(after("2026-05-01T12:00", 1)).toBe("2026-05-05T00:00:00.000Z");
  expect(after("2026-05-01T12:00", 1, { workdays: [day("2026-05-02")] })).toBe("2026-05-03T00:00:00.000Z");
  expect(after("2026-05-01T12:00", 1, { holidays: [day("2026-05-04")] })).toBe("2026-05-06T00:00:00.000Z");
  expect(after("2026-05-01T12:00", 0)).toBe("2026-05-01T12:00:00.000Z");
});

test.each([
  ["open", "2026-05-05T00:00", ["answer_order", ["holder"]]],
  ["open", "2026-05-04T09:00", undefined],
  ["accepted", "2026-05-05T00:00", ["sign_contract", ["seller", "buyer", "exchange"]]],
  ["accepted", "2026-05-04T09:00", undefined],
  ["rejected", "2026-05-05T00:00", undefined],
  ["cancelled", "2026-05-05T00:00", undefined],
  ["expired", "2026-05-04T00:00", undefined],
  ["contracted", "2026-05-05T00:00", undefined],
])("an order that is %s until %s", (status, until, expected) => {
  const parties = { seller: "seller", buyer: "buyer", exchange: "exchange" };
  const order = { ...parties, status, open_until_s: seconds(until) } as Parameters<typeof nextOfOrder>[0];
  const next = nextOfOrder(order, ["holder"], now);
  expect(next && [next.act, next.who]).toEqual(expected);
  if (next) expect([next.untilMs, next.otherwise]).toEqual([ms(until), "expires"]);
});

test("a payout waits for the bank until it is paid or returned", () => {
  const payout = (status: string) => ({ status }) as Parameters<typeof nextOfPayout>[0];
  expect(nextOfPayout(payout("ordered"), "bank")).toEqual({ act: "pay", who: ["bank"] });
  for (const status of ["paid", "returned"]) expect(nextOfPayout(payout(status), "bank")).toBeUndefined();
});

test("an open objection waits for the registrar, and later for a regulator", () => {
  const judges = { registrar: "registrar", regulator: "regulator" };
  const decide_by_s = seconds("2026-05-19T00:00");
  const deadline = ms("2026-05-19T00:00");
  expect(nextOfObjection({ status: "open", decide_by_s }, judges, deadline - 1)).toEqual({
    act: "decide_objection",
    who: ["registrar"],
    untilMs: deadline,
    otherwise: "regulator_decides",
  });
  expect(nextOfObjection({ status: "open", decide_by_s }, judges, deadline)).toEqual({
    act: "decide_instead",
    who: ["regulator"],
    untilMs: deadline,
  });
  for (const status of ["upheld", "rejected", "withdrawn", "ended"] as const)
    expect(nextOfObjection({ status, decide_by_s }, judges, deadline)).toBeUndefined();
});

test("a request waits for the registrar, and only a renewal counts without an answer", () => {
  const request = { status: "agreed", registrar: "registrar", answer_by_s: seconds("2026-05-19T00:00") };
  const next = { act: "answer_request", who: ["registrar"], untilMs: ms("2026-05-19T00:00") };
  expect(nextOfRequest({ ...request, status: "agreed" })).toEqual(next);
  expect(nextOfRequest({ ...request, status: "agreed", renew: {} })).toEqual({
    ...next,
    otherwise: "renewal_counts",
  });
  for (const status of ["counted", "refused", "withdrawn", "ended"] as const)
    expect(nextOfRequest({ ...request, status })).toBeUndefined();
});

const clocks = { accept_by_s: seconds("2026-05-08T00:00"), examine_by_s: seconds("2026-05-22T00:00") };
const examine = { act: "examine", untilMs: ms("2026-05-22T00:00") };

test.each([
  [
    "applied",
    "",
    clocks,
    { act: "accept_application", who: [], untilMs: ms("2026-05-08T00:00"), otherwise: "counts_as_taken" },
  ],
  ["applied", "", { ...clocks, accepted_at_s: seconds("2026-05-04T08:00") }, { ...examine, who: [] }],
  ["applied", "", { ...clocks, accept_by_s: seconds("2026-05-04T09:00") }, { ...examine, who: [] }],
  ["applied", "", undefined, { act: "examine", who: [] }],
  ["notice", "2026-05-12T00:00", clocks, undefined],
  ["notice", "2026-05-04T09:00", clocks, { act: "issue", who: ["registrar"] }],
  ["certified", "2026-05-04T09:00", clocks, undefined],
  ["refused", "", clocks, undefined],
  ["revoked", "", clocks, undefined],
  ["cancelled", "", clocks, undefined],
])("an application that is %s, its notice until %j", (status, notice, title, expected) => {
  const application = {
    status,
    registrar: notice && "registrar",
    notice_ends_s: notice ? seconds(notice) : "0",
  };
  expect(nextOfApplication(application, title, now)).toEqual(expected);
});

test.each([
  [{ status: "funded", ...passed }, ["end", ["buyer"]]],
  [{ status: "signed", ...passed }, ["end", ["seller", "buyer"]]],
  [{ status: "accepted", accepted_at_s: seconds("2026-04-28T12:00") }, ["settle_instead", ["seller"]]],
  [{ status: "funded" }, undefined],
])("when somebody is late with %j, others may go on", (milestone, expected) => {
  const given = contract(milestone);
  const [open] = openMilestones(given, now, calendar);
  const instead = open && insteadOf(open, given, now);
  expect(instead && [instead.act, instead.who]).toEqual(expected);
});

const deciders = { voters: ["a", "b", "c", "d"], regulators: ["r"], lifetimeMs: 30 * 86_400_000 };
const proposed = ms("2026-05-01T09:00");
const lapses = ms("2026-05-31T09:00");
const window = ms("2026-05-06T09:00");

test.each([
  // Two thirds of four voters are three.
  [
    ["a", "b"],
    window,
    [
      ["agree", ["c", "d"], lapses, "lapses"],
      ["object", ["r"], window, "counts"],
    ],
  ],
  [["a", "b", "c"], window, [["object", ["r"], window, "counts"]]],
  [["a", "b", "c", "r"], window, []],
  [["a"], now, [["agree", ["b", "c", "d"], lapses, "lapses"]]],
  // A type of records is stopped at once by half of the voters and a regulator.
  [
    ["a"],
    proposed,
    [
      ["agree", ["b", "c", "d"], lapses, "lapses"],
      ["agree", ["r"], lapses, "lapses"],
    ],
  ],
  [["a", "b"], proposed, [["agree", ["r"], lapses, "lapses"]]],
])("a decision to which %j have agreed", (agreed, windowMs, expected) => {
  const times = { proposed_at_ms: String(proposed), window_ends_ms: String(windowMs) };
  const next = nextOfDecision({ status: "open", agreed, ...times }, deciders, now);
  expect(next.map(({ act, who, untilMs, otherwise }) => [act, who, untilMs, otherwise])).toEqual(expected);
  expect(nextOfDecision({ status: "vetoed", agreed, ...times }, deciders, now)).toEqual([]);
  expect(nextOfDecision({ status: "open", agreed, ...times }, deciders, lapses)).toEqual([]);
});

test("silence accepts when its days are over, whenever the ledger wrote that down", () => {
  const accepted_at_s = seconds("2026-04-29T00:00");
  const rows = [{ seq: "0", index: "9", type: 2203, time_ms: String(now), fields: { milestones: [1] } }];
  expect(stepsOf(rows, contract({ accepted_at_s }))).toEqual([
    { name: "deemed", ms: ms("2026-04-29T00:00"), milestone: 1 },
  ]);
});
