// Computed by an independent program in exact fractions; the tests of the program read the same file.
import { describe, expect, it } from "vitest";
import { evaluateDocument } from "../../src/income/document.ts";
import { evaluate } from "../../src/index.ts";
import { writeJson } from "../../src/wire/json_text.ts";
import { readOwnVectors, readVectors } from "../vectors.ts";

const own = readOwnVectors("revenue_cases.json");
const documents = [own, readVectors("revenue_cases.json")].filter((document) => document !== undefined);

describe.each(documents)("income", (document) => {
  it.each(document.cases as { id: string; title: string; expected: object }[])("$id: $title", (given) => {
    expect(JSON.parse(writeJson(evaluate({ ...given, expected: undefined } as never)))).toEqual(
      given.expected,
    );
  });

  it("fills in what is expected of each case of a document", () => {
    const cases = document.cases.map((given: object) => ({ ...given, expected: undefined }));
    expect(JSON.parse(evaluateDocument(JSON.stringify({ ...document, cases })))).toEqual(document);
  });
});
