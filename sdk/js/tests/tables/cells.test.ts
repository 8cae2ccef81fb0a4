import { describe, expect, it } from "vitest";
import { readTables } from "../../src/tables/index.ts";
import { formattedText } from "../../src/tables/sheet.ts";
import { mayHaveLostDigits, numberCell, paddedText } from "../../src/tables/table.ts";
import { program } from "../client/rehearsal.ts";
import { binaryResults, type Input, type Outcome, readWithBinary, readWithSdk } from "./readers.ts";
import { displayed, type Sample, samples } from "./samples.ts";
import { fixture, record, u16, u32, xls, xlsx, zipped } from "./workbooks.ts";

function check(read: (inputs: readonly Input[]) => Outcome[], { name, expected, ...input }: Sample): void {
  const lines = read([input])[0]?.tables ?? [];
  // A text file yields one table for each separator.
  const second = lines.findIndex((line, at) => at > 0 && line === lines[0]);
  const [refusal = ""] = expected;
  if (refusal.startsWith("!")) expect(lines[0]?.slice(0, refusal.length)).toBe(refusal);
  else expect(second < 0 ? lines : lines.slice(0, second)).toEqual(expected);
}

const oversized: Sample[] = [
  {
    name: "too many formats",
    bytes: xlsx({ rows: "", formats: new Array(10_001).fill("0") }),
    expected: ["! the workbook exceeds the limit of 10000 number formats"],
  },
  {
    name: "too many sheets",
    bytes: zipped({
      "xl/workbook.xml": `<workbook><sheets>${'<sheet id="a"/>'.repeat(1001)}</sheets></workbook>`,
      "xl/_rels/workbook.xml.rels": '<Relationships><Relationship Id="a" Target="s.xml"/></Relationships>',
      "xl/s.xml": "<worksheet/>",
    }),
    expected: ["! the workbook exceeds the limit of 1000 sheets"],
  },
];

describe("the SDK", () => {
  it.each([...samples, ...oversized])("reads $name", (sample) => check(readWithSdk, sample));

  it("refuses an .xls workbook by name", () => {
    expect(() => readTables(fixture("display.xls"))).toThrow("this is an .xls");
  });

  it("pads a code as its format does", () => {
    const [table] = readTables(
      xlsx({ rows: '<row><c s="2"><v>123</v></c><c><v>123</v></c></row>', formats: ["000000"] }),
    );
    expect(table?.rows[0]?.cells.map(paddedText)).toEqual(["000123", "123"]);
  });

  it("recognises codes that a spreadsheet may have rounded", () => {
    const rounded = ["1.23457E+17", "1,23457E+17", "202605041234567000", numberCell(2 ** 60).text];
    const intact = ["202605041234567001", "202605041234000", "1E17A"];
    expect([...rounded, ...intact].filter((text) => mayHaveLostDigits({ text }))).toEqual(rounded);
  });
});

const double = (value: number) => Buffer.from(Float64Array.of(value).buffer);
const wide = (text: string) => Buffer.from(text, "utf16le");
const sharedString = (column: number) => record(0xfd, u16(0, column, 0), u32(column));
const formula = (column: number, result: Buffer, flags = 0) =>
  record(0x06, u16(0, column, 0), result, u16(flags));
const blankFormulas = [formula(0, u16(3, 0, 0, 0xffff)), formula(1, double(0))];
const damaged = "the workbook or zip archive is damaged or password-protected";

const xlsSamples: Sample[] = [
  { name: "display.xls", bytes: fixture("display.xls"), expected: displayed },
  {
    name: "shared strings that are empty, phonetic, or continued in another width",
    bytes: xls(
      [
        record(0xfc, u32(3, 3), u16(0), "\0", u16(1), "\x04", u32(2), "aPH", u16(3), "\0b"),
        record(0x3c, "\x01", wide("万元")),
      ],
      [0, 1, 2].map(sharedString),
    ),
    expected: ["table S", '1: "" | "a" | "b万元"'],
  },
  {
    name: "packed numbers",
    bytes: xls([], [record(0xbd, u16(0, 0, 0), u32(-7525 * 4 + 3), u16(0), u32(0x3ff80000), u16(1))]),
    expected: ["table S", "1: -75.25 | 1.5"],
  },
  {
    name: "the results of formulas, but not the cells of a chart",
    bytes: xls(
      [],
      [
        formula(0, double(0.5)),
        formula(1, u16(0, 0, 0, 0xffff)),
        record(0x207, u16(1), "\0a"),
        formula(2, u16(2, 0x17, 0, 0xffff)),
        record(0x809, u16(0x600, 0x20)),
        record(0x203, u16(0, 0, 0), double(9)),
        record(0x0a),
      ],
    ),
    expected: ["table S", '1: 0.5 | "a" | "#REF!" error'],
  },
  {
    name: "formulas that no spreadsheet has calculated",
    bytes: xls([], blankFormulas),
    expected: ["table S", '1: "#N/A" error | "#N/A" error'],
  },
  {
    name: "formulas that give nothing",
    bytes: xls([record(0x1c1)], blankFormulas),
    expected: ["table S", '1: "" | 0'],
  },
  {
    name: "formulas that give nothing in Excel 97, and one that awaits calculation",
    bytes: xls([], [record(0x20b), ...blankFormulas, formula(2, double(0), 2)]),
    expected: ["table S", '1: "" | 0 | "#N/A" error'],
  },
  {
    name: "Excel 95 in a Chinese code page",
    bytes: xls([record(0x42, u16(936))], [record(0x204, u16(0, 0, 0, 2), "\xd4\xaa")], { isExcel95: true }),
    expected: ["table S", '1: "元"'],
  },
  { name: "a password", bytes: xls([record(0x2f, u16(1))], []), expected: [`! ${damaged}`] },
  {
    name: "a cell that ends early",
    bytes: xls([], [record(0x203, u16(0, 0, 0))]),
    expected: [`! ${damaged}`],
  },
  {
    name: "a formula without its text",
    bytes: xls([], [formula(0, u16(0, 0, 0, 0xffff))]),
    expected: [`! row 1: ${damaged}`],
  },
];

describe.skipIf(!program)("the binary (requires CIRCULA_BIN)", () => {
  it.each([...samples, ...oversized, ...xlsSamples])("reads $name", (sample) =>
    check(readWithBinary, sample),
  );
});

describe.each<[format: string | number, value: number, text: string, is1904?: boolean]>([
  [14, 18629, "1951-01-01"],
  [14, 1, "1900-01-01"],
  [14, 59, "1900-02-28"],
  [14, 61, "1900-03-01"],
  [14, -10_000, "1872-08-13"],
  [14, 2_958_465, "9999-12-31"],
  [14, 0, "1904-01-01", true],
  [14, -1, "1903-12-31", true],
  [14, 0, ""],
  [14, 20_260_504, ""],
  ['m"月" "hours"', 18629, "1951-01-01"],
  [22, 18629.5, "1951-01-01"],
  [22, 0.5, "12:00:00"],
  [20, 0, "00:00:00"],
  [20, 0.354166666666666, "08:30:00", true],
  ['h:mm AM/PM "daily"', 1.25, "06:00:00"],
  [20, 46146.5, "2026-05-04"],
  [46, 1.5, "36:00:00"],
  ["[mm]:ss", -0.0625, "-01:30:00", true],
  ["[h]", 20_000, "480000:00:00"],
])("the format %s displays %d as '%s'", (format, value, text, is1904 = false) => {
  const texts = (...all: string[]) => all.map((one) => `<c t="str"><v>${one}</v></c>`).join("");
  const bytes = xlsx({
    rows: `<row>${texts("code", "title", "coverage")}</row><row>${texts("A", "B")}<c s="2"><v>${value}</v></c></row>`,
    formats: [format],
    settings: `<workbookPr date1904="${is1904}"/>`,
  });

  it("in the SDK", () => {
    const [table] = readTables(bytes);
    expect(table?.rows[1]?.cells.map((cell) => formattedText(cell, table.has1904Dates))).toEqual([
      "",
      "",
      text,
    ]);
  });

  it.skipIf(!program)("in the binary (requires CIRCULA_BIN)", () => {
    const input = { bytes, kind: "catalogue" };
    const { rows } = JSON.parse(binaryResults([input]).join());
    expect(String(rows[0].cells.coverage)).toBe(text || String(value));
  });
});
