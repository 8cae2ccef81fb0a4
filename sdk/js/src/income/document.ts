import { LedgerError } from "../values/problem.ts";
import { parseJson, writeJson } from "../wire/json_text.ts";
import { outcomeOf } from "./evaluate.ts";
import { asObject, integer, list, optional, text } from "./form.ts";
import { readScenario } from "./scenario.ts";

/**
 * Does what `circula revenue evaluate` does: takes the text of a file with cases, and gives it with `expected` computed
 * in each of them. Throws a `LedgerError` with the place of what is wrong.
 */
export function evaluateDocument(json: string): string {
  // The number of events is limited only by the size of the file.
  const document = asObject(parseJson(json, Infinity), "");
  const { format, version, share, cases } = document;
  expectIs(text(format, "format"), "revenue-cases", "format");
  expectIs(integer(version, "version"), 1n, "version");
  expectIs(optional(text)(share, "share") ?? "ppm", "ppm", "share");
  // All are read before the first is worked out, so that a fault in the last one refuses the file at once.
  const read = list((given, place) => ({ given, place, scenario: readScenario(given, place) }))(
    cases,
    "cases",
  );
  const evaluated = read.map(({ given, place, scenario }) => {
    return { ...asObject(given, place), expected: outcomeOf(scenario, `${place}.expected.`) };
  });
  return writeJson({ ...document, cases: evaluated });
}

function expectIs(value: bigint | string, expected: bigint | string, place: string): void {
  if (value !== expected) throw new LedgerError("E_FORMAT", `expected ${expected}`, place);
}
