import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { operationReportIn } from "../../src/documents/page.ts";
import { verify } from "../../src/index.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../../../tests/vectors/documents/operation.${name}`, import.meta.url), "utf8");
const page = vector("en.v4.html");
const policy = vector("policy.txt");
const found = verify(page, policy);
const facts = found.kind === "document" ? found.facts : undefined;

test("the command line's operation report verifies, unless a figure is changed", () => {
  expect(facts?.operation?.figures).toContainEqual({ item: "deviation", ppm: 109_100 });
  expect(found.doesNotShow).toContain("outside the ledger");
  expect(verify(page.replace("9,500,000", "8,500,000"), policy).reason).toBe("changed");
});

test("no proof can be omitted or added", () => {
  const proven = facts?.proven ?? [];
  expect(proven).toHaveLength(10);
  for (const changed of [[...proven, ...proven], ...proven.map((_, at) => proven.toSpliced(at, 1))])
    expect(() => operationReportIn(changed)).toThrow("do not form");
});
