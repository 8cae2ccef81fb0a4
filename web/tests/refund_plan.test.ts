import { expect, test } from "vitest";
import { planRefund, type Refundable } from "../src/refunds/plan.ts";

/** Each milestone costs 100. */
function contract(...standings: string[]): Refundable {
  const milestones = standings.map((standing) => ({
    status: standing === "disputed" ? "settled" : standing,
    amount_minor: "100",
  }));
  const states = standings.map((standing) => ({
    standing,
    net_minor: "100",
    refundable: standing !== "funded",
  }));
  const deal = { net_minor: String(100 * standings.length), milestones: states };
  return { milestones, deal } as unknown as Refundable;
}

test.each([
  ["settled accepted funded", 130, false, "2 agree 100, 1 refund 30"],
  ["settled accepted funded", 30, false, "2 settle 30"],
  ["settled accepted funded", 250, false, "cancel, 2 agree 100, 1 refund 50"],
  ["delivered funded", 100, false, "1 agree 100"],
  ["delivered funded", 200, false, "cancel, 1 reject 100"],
  ["settled delivering funded", 200, true, "cancel, 2 abandon 100, 1 agree 0"],
  ["delivering", 30, false, "1 agree 30"],
  ["disputed", 100, false, "1 agree 100"],
])("milestones that are %s return %d (access ends: %s) by: %s", (standings, amount, endsAccess, expected) => {
  const of = contract(...standings.split(" "));
  const { steps, cancels, leastMinor, netMinor } = planRefund(of, BigInt(amount), endsAccess);
  const ways = steps.map(({ row, way, minor }) => `${row.number} ${way} ${minor}`);
  expect([...(cancels ? ["cancel"] : []), ...ways].join(", ")).toBe(expected);
  expect(leastMinor).toBeLessThanOrEqual(amount);
  expect(netMinor).toBe(BigInt(Number(of.deal.net_minor) - amount));
});

test("milestones that have not started are returned together or not at all", () => {
  expect(planRefund(contract("settled", "funded", "funded"), 150n, false).leastMinor).toBe(200n);
  expect(planRefund(contract("settled", "delivering", "funded"), 150n, true).leastMinor).toBe(200n);
});
