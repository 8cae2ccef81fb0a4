// Runs tests/vectors/tables, as tests/cli/import does for the command.
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { chooseLanguage } from "../src/language.ts";
import type { LayoutReview } from "../src/pages/import/bank_layouts.ts";
import type { Kind } from "../src/pages/import/definition.ts";
import { suggestedMapping, undecided } from "../src/pages/import/mapping.ts";
import { type InputRow, mapRows, sheetOf } from "../src/pages/import/rows.ts";
import { readSources } from "../src/pages/import/source.ts";

vi.stubGlobal("localStorage", {});
chooseLanguage("en");

const fixture = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/tables/${name}`, import.meta.url));

function rowText({ row, cells, problems: [first] }: InputRow, columns: readonly string[]): string {
  if (first) return `${row} ! ${first.problem}: ${first.detail.split(". ")[0]}`;
  return [row, ...columns.map((name) => cells[name] ?? "-")].join(" ");
}

function reviewLines({ question, layout }: LayoutReview): string[] {
  if (question) return [`Asks about ${question.heading}`];
  return Array.from(layout.answers, ([heading, answers]) => {
    const values = Array.from(answers, ([value, isDeposit]) => `${value}=${isDeposit ? "yes" : "no"}`);
    return ["Saves", heading, ...values.sort()].join(" ");
  }).sort();
}

let current = "";
for (const vector of fixture("imports.txt").toString().split("\n\n")) {
  const all = (key: string) =>
    vector.split("\n").flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length + 1) : []));
  const pairs = (key: string): Record<string, string> =>
    Object.fromEntries(all(key).map((text) => text.split("=")));
  current = all("import")[0] ?? current;
  const [kind, ...columns] = current.split(" ") as [Kind, ...string[]];
  const [file, ...sheet] = all("file")[0]?.split(" ") ?? [];
  const options = {
    sheet: sheet.join(" "),
    meanings: pairs("meaning"),
    skipRows: all("skip").map(Number),
    hidden_rows: all("hidden").join(),
  };

  function open() {
    const [source] = readSources(kind, file ? fixture(file) : Buffer.from(all("|").join("\n")), options);
    if (source.refusal) throw source.refusal;
    return { source, positions: suggestedMapping(kind, sheetOf(source, options)).positions };
  }

  function run(): string[] {
    const { source, positions } = open();
    const chosen = Object.entries(pairs("column")).map(([name, given]) => [
      name,
      given ? Number(given.slice(1)) - 1 : undefined,
    ]);
    const mapping = { positions: { ...positions, ...Object.fromEntries(chosen) }, defaults: pairs("set") };
    expect(Object.values(mapping.positions)).not.toContain(undecided);
    const answers = new Map<string, Map<string, boolean>>();
    for (const [heading = "", value = "", isDeposit] of all("answer").map((text) => text.split("="))) {
      answers.set(heading, answers.get(heading) ?? new Map());
      if (isDeposit) answers.get(heading)?.set(value, isDeposit === "yes");
    }
    const canAsk = vector.includes("\nask\n");
    const layouts = answers.size > 0 ? [{ headings: [], answers }] : [];
    const { rows, reading, review } = mapRows(kind, source, mapping, options, { layouts, canAsk });
    return [
      ...rows.flatMap((row) => rowText(row, columns).split("\n")),
      ...reading.lines("en"),
      ...(review && canAsk ? reviewLines(review) : []),
    ];
  }

  test(all("case").join(), () => {
    const [[error], [column]] = [all("!"), all("?")];
    if (column) expect(open().positions[column]).toBe(undecided);
    else if (error) expect(run).toThrow(error);
    else expect(run()).toEqual(all(">"));
  });
}
