import { expect, test } from "vitest";
import { standardTerms, subscriptionStart } from "../src/ledger/deal/subscription.ts";
import { isoDay } from "../src/time.ts";

const seconds = (day: string) => Date.parse(`${day}T00:00:00+08:00`) / 1000;

function terms(months: number, totalMinor: bigint, ...choices: number[]) {
  const order = { months, totalMinor, startS: seconds("2027-12-31") };
  const { milestones, licenceEndS } = standardTerms(order, ...choices);
  const rows = milestones.map(({ amountMinor, dueS }) => `${amountMinor} ${isoDay(dueS * 1000)}`);
  return [...rows, isoDay(licenceEndS * 1000)];
}

test("periods end on the start's day of the month, or on the month's last, and the snapshot has the remainder", () => {
  expect(terms(4, 1003n)).toEqual([
    "253 2028-01-30",
    "250 2028-02-10",
    "250 2028-03-10",
    "250 2028-04-10",
    "2028-05-10",
  ]);
});

test("the last period can be shorter", () => {
  expect(terms(6, 600n, 2, 3)).toEqual(["300 2028-01-30", "200 2028-03-10", "100 2028-04-10", "2028-05-10"]);
});

test("a snapshot alone has the usual licence", () => {
  expect(terms(1, 100n)).toEqual(["100 2028-01-30", "2028-12-30"]);
});

test.each([
  [32, 32],
  [33, 17],
  [64, 32],
])("%i months fit into %i milestones", (months, milestones) => {
  expect(terms(months, 6400n)).toHaveLength(milestones + 1);
});

test("neither a late contract nor a long order moves the start", () => {
  const nowMs = Date.parse("2026-03-10T23:00:00+08:00");
  const orderedMs = Date.parse("2026-03-02T15:00:00+08:00");
  expect(subscriptionStart(orderedMs, seconds("2026-04-02"), nowMs)).toBe(seconds("2026-03-03"));
  expect(subscriptionStart(orderedMs, seconds("2027-01-01"), nowMs)).toBe(seconds("2026-03-11"));
  expect(subscriptionStart(orderedMs, seconds("2026-03-12"), nowMs)).toBe(seconds("2026-03-03"));
});
