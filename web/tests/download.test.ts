import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { csvText, textCell } from "../src/download.ts";
import { movementsOf } from "../src/pages/account/load.ts";
import { isoDay } from "../src/time.ts";

const { cells }: { cells: [string, string][] } = JSON.parse(
  readFileSync(new URL("../../tests/vectors/csv_cells.json", import.meta.url), "utf8"),
);

test.each(cells)("the text %j is the CSV cell %j", (text, cell) => {
  expect(csvText([["a", text]])).toBe(`\ufeffa,${cell}\r\n`);
});

test("codes and long references do not look like numbers", () => {
  expect(["919900000000000018", "20230501000000000017", "17"].map(textCell)).toEqual([
    "organisation 919900000000000018",
    "'20230501000000000017",
    "17",
  ]);
});

test("the first hours of a month are dated in that month", () => {
  expect(isoDay(Date.parse("2023-02-28T16:00:00Z"))).toBe("2023-03-01");
});

test("each line of an account's entry has its own party and balance", () => {
  const lines = [
    { amount_minor: "30", counter: "account/due/A@X/CNY" },
    { amount_minor: "-5", counter: "account/due/B@X/CNY" },
  ];
  const fields = { cause: "funds_in" as const, lines, balance_minor: "125" };
  expect(movementsOf({ seq: "1", index: "7", type: 7, time_ms: "1", fields }, "claw")).toMatchObject([
    { cause: "deposit_corrected", party: "A", balanceMinor: 130n },
    { cause: "funds_in", party: "B", balanceMinor: 125n },
  ]);
});
