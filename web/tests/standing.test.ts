import { expect, test } from "vitest";
import { standingOf } from "../src/ledger/standing.ts";

test.each([
  ["granted", "provided", "provided"],
  ["delivering", "redelivering", "redelivering"],
  ["settled", "disputed", "disputed"],
  ["listed", "over_cap", "over_cap"],
  ["funded", "settled", "funded"],
  ["refused", "provided", "refused"],
  ["delisted", "listed", "delisted"],
  ["constructor", "listed", "constructor"],
  ["ordered", undefined, "ordered"],
])("the status %s, which a node reports as %s, is shown as %s", (status, standing, shown) => {
  expect(standingOf({ standing, fields: { status } })).toBe(shown);
});
