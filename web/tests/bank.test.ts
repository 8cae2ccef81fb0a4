// Runs tests/vectors/reconciliation, as tests/cli/reconcile does for the command.
import { readFileSync } from "node:fs";
import { referenceDigest, toHex } from "circula";
import { readStatement, type Statement } from "circula/reconciliation";
import { isoDate } from "circula/tables";
import { describe, expect, test } from "vitest";
import { Comparison } from "../../sdk/js/src/reconciliation/comparison.ts";
import { isProfile } from "../../sdk/js/src/reconciliation/read_options.ts";
import type { Balances } from "../../sdk/js/src/reconciliation/statement.ts";
import { dayOf } from "../../sdk/js/src/tables/days.ts";

const fixture = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/reconciliation/${name}`, import.meta.url));
const balancesText = (name: string, balances?: Balances) =>
  balances ? [`${name} ${balances.openingMinor} ${balances.closingMinor}`] : [];

const statementText = ({ lines, period, balances, gaps, reading }: Statement) => [
  ...lines.map(({ row, day, amountMinor, references }) =>
    ["line", row, isoDate(day), amountMinor, ...references].join(" "),
  ),
  ...(period ? [`period ${isoDate(period.first)} ${isoDate(period.last)}`] : []),
  ...balancesText("balances", balances),
  ...gaps.map(({ row, statedMinor, computedMinor }) => `gap ${row} ${statedMinor} ${computedMinor}`),
  ...reading.skipped.map(([reason, rows]) => `skipped ${reason} ${rows.join(" ")}`),
  ...reading.notes.map(({ name, value }) => `note ${name} ${value}`),
];

const comparisonText = ({ agree, linesOutside, differences, timing, bank, ledger }: Comparison) => [
  `agree ${agree}`,
  ...(linesOutside > 0 ? [`outside ${linesOutside}`] : []),
  ...differences.map(({ kind, line, movement }) => `${kind} ${line?.row ?? "-"} ${movement?.id ?? "-"}`),
  ...timing.map(({ id }) => `timing ${id}`),
  ...balancesText("bank", bank),
  ...balancesText("ledger", ledger),
];

function posting(text: string) {
  const [id = "", posted = "", day = "", amount = "", reference = "", correction] = text.split(" ");
  return {
    id,
    posted: dayOf(posted),
    day: dayOf(day),
    amountMinor: BigInt(amount),
    reference: toHex(referenceDigest(reference).digest),
    isCorrection: correction !== undefined,
  };
}

function fileText(line: string) {
  const [key, count, text = ""] = line.split(" ");
  if (key === "repeat") return text.repeat(Number(count));
  return key === "|" ? `${line.slice(2).replaceAll("\\t", "\t")}\n` : "";
}

describe.each(["cells.txt", "tables.txt", "meaning.txt", "camt.txt", "matching.txt"])("%s", (name) => {
  for (const vector of fixture(name).toString().split("\n\n")) {
    const lines = vector.split("\n");
    const all = (key: string) =>
      lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1));
    const run = (bytes: Uint8Array) => {
      const profile = JSON.parse(all("profile")[0] ?? "{}");
      expect(isProfile(profile)).toBe(true);
      const statement = readStatement(bytes, {
        ...profile,
        currency: all("currency")[0] ?? "CNY",
        skipRows: all("skip").map(Number),
      });
      const [first, last = "", opening = ""] = all("compare")[0]?.split(" ") ?? [];
      if (!first) return statementText(statement);
      const account = { openingMinor: BigInt(opening), postings: all("posting").map(posting) };
      return comparisonText(new Comparison(statement, account, { first: dayOf(first), last: dayOf(last) }));
    };

    test(all("case").join(), () => {
      const [file] = all("file");
      const [error] = all("!");
      const text = lines.map(fileText).join("");
      for (const bytes of file
        ? [fixture(file)]
        : [Buffer.from(text), Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`)]) {
        if (error) expect(() => run(bytes)).toThrow(error);
        else expect(run(bytes)).toEqual(all(">"));
      }
    });
  }
});

test("an .xls workbook is named as such", () => {
  expect(() => readStatement(fixture("may.xls"), { currency: "CNY" })).toThrow("this is an .xls");
});

test("invalid profiles are rejected", () => {
  const invalid = [
    [],
    null,
    { colums: {} },
    { columns: { dat: "Tag" } },
    { date_order: "dym" },
    { meanings: { S: "soll" } },
    { account: 7 },
  ];
  expect(invalid.filter(isProfile)).toEqual([]);
});
