import { readTables } from "circula/tables";
import { strFromU8, unzipSync } from "fflate";
import { expect, test } from "vitest";
import { workbook } from "../src/pages/payout/run/workbook.ts";

test("a workbook keeps every text as it is, and has no formula", () => {
  const texts = ["=1+1", "@SUM(A1)", "0012", "6222020200112233445", "1E5", "海港（厦门）</t><f>&amp;"];
  const file = workbook([[...texts, { decimal: "12.34" }, { decimal: "90000000000000000.01" }]]);
  const cells = readTables(file)[0]?.rows[0]?.cells ?? [];
  expect(cells.map(({ text }) => text)).toEqual([...texts, "12.34", "90000000000000000.01"]);
  expect(cells.filter(({ isNumber }) => isNumber).map(({ text }) => text)).toEqual(["12.34"]);
  expect(strFromU8(unzipSync(file)["xl/worksheets/sheet1.xml"] ?? new Uint8Array())).not.toContain("<f");
});
