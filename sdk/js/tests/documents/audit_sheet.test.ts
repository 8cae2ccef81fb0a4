import { expect, test } from "vitest";
import { auditValues } from "../../src/documents/audit_sheet.ts";

test.each(["details", "observed"])("an audit report lists at most 1,000 items in %s", (list) => {
  const report = (items: number) => JSON.stringify({ [list]: Array(items).fill({}) });
  expect(auditValues(report(1000))[list]).toHaveLength(1000);
  expect(() => auditValues(report(1001))).toThrow("more than 1000 items");
});
