import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { assetReportIn } from "../../src/documents/page.ts";
import { verify } from "../../src/index.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../../../tests/vectors/documents/assets.${name}`, import.meta.url), "utf8");
const page = vector("en.v3.html");
const policy = vector("policy.txt");
const found = verify(page, policy);
const facts = found.kind === "document" ? found.facts : undefined;

test("the command line's asset report verifies, unless a figure is changed", () => {
  expect(facts?.assets?.titles[1]?.lines.map(({ item }) => item).join()).toBe(
    "right,right,right,valuation,pledge,grant,licence,income",
  );
  expect(found.doesNotShow).toContain("every title");
  expect(verify(page.replace("1.00 CNY", "9.00 CNY"), policy).reason).toBe("changed");
});

test.each(["income", "right", "certificate", "filing", "pledged", "pledge", "title", "org"])(
  "no proof of kind %s can be omitted",
  (kind) => {
    const proven = facts?.proven ?? [];
    const index = proven.findLastIndex((one) => "subject" in one && one.subject.startsWith(`${kind}/`));
    expect(() => assetReportIn(proven.toSpliced(index, 1))).toThrow(`lacks a proof of ${kind}/`);
  },
);
