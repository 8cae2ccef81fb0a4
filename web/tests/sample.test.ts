// The sample document, and making one from a table. with_nodes/shop.test.ts covers the pages.
import { strToU8, zipSync } from "fflate";
import { expect, test } from "vitest";
import { proposedSample, readSheets } from "../src/sample/from_table.ts";
import { readSample, sampleText } from "../src/sample/sample.ts";

const fields = [
  { name: "road", type: "string", description: "Name" },
  { name: "speed", type: "number" },
] as const;
const header = ["road", "speed"];
const document = (data: unknown, schema: unknown = { fields }) => JSON.stringify({ schema, data });

test("writes and reads the documented form", () => {
  const sample = { fields, rows: [["<b>G15</b>", "87.5"]] };
  expect(sampleText(sample)).toBe(document([header, ...sample.rows]));
  expect(readSample(sampleText(sample))).toEqual(sample);
  expect(readSample(document([header, [null, 87.5], [true, 0]]))?.rows).toEqual([
    ["", "87.5"],
    ["true", "0"],
  ]);
});

test.each([
  ["another format", "road,speed"],
  ["null", "null"],
  ["no header", document([])],
  ["another header", document([["speed", "road"]])],
  ["a short row", document([header, ["G15"]])],
  ["a nested cell", document([header, ["G15", { type: "script" }]])],
  ["an unknown type", document([["a"]], { fields: [{ name: "a", type: "constructor" }] })],
  ["a nested description", document([["a"]], { fields: [{ name: "a", type: "date", description: {} }] })],
  ["21 rows", document(Array(22).fill(header))],
  ["over 1 MiB", document([header, ["路".repeat(350_000), ""]])],
])("does not take %s for a sample", (_, text) => expect(readSample(text)).toBeUndefined());

async function sampleOf(content: string | Uint8Array) {
  const [sheet] = await readSheets(new Blob([content as BlobPart]));
  return proposedSample(sheet as NonNullable<typeof sheet>);
}

test("suggests types, and takes codes for text", async () => {
  const { fields } = await sampleOf(
    "a,b,c,d,e,f,g,h\n007,12,1.5,是,2026年1月5日,2026-01-05 08:00,350203199001011234,\n1,-,2,否,2026/1/6,2026-01-06,1,",
  );
  expect(fields.map(({ type }) => type).join(" ")).toBe(
    "string integer number boolean date datetime string string",
  );
});

test.each([
  ["a title and a total", "车速表,\r\n\r\n道路,车速\r\n成功大道,5\r\n合计,5\r\n"],
  ["semicolons", "sep=;\n道路;车速;\n成功大道;5;"],
  ["UTF-16", Buffer.from("\ufeff道路\t车速\n成功大道\t5", "utf16le")],
])("reads a file with %s", async (_, content) => {
  const { fields, rows } = await sampleOf(content);
  expect([fields.map(({ name }) => name), ...rows]).toEqual([
    ["道路", "车速"],
    ["成功大道", "5"],
  ]);
});

test.each(["utf8", "utf16le"] as const)("reads only the start of a large file in %s", async (encoding) => {
  const content = Buffer.from(`\ufeff道路,说明\n${'成功大道,"上\n下"\n'.repeat(100_000)}`, encoding);
  expect((await sampleOf(content)).rows[0]).toEqual(["成功大道", "上 下"]);
});

test.each([
  ["", "the file is empty"],
  ['a,b\n1,2\n3,"4\n5,6', "row 3: a quotation mark"],
  ["a,b\n1,2\n3,4\n5,6,7\n8,9", "row 4: the row has more cells"],
])("refuses %j", (content, message) => expect(sampleOf(content)).rejects.toThrow(message));

test("omits a workbook's hidden rows and columns, and keeps the time of a date", async () => {
  const text = (value: string) => `<c t="inlineStr"><is><t>${value}</t></is></c>`;
  const row = (phone: string, attributes = "") =>
    `<row${attributes}>${text(phone)}<c s="1"><v>46027.5</v></c></row>`;
  const parts = {
    "xl/workbook.xml": '<workbook><sheets><sheet name="Data" id="a"/></sheets></workbook>',
    "xl/_rels/workbook.xml.rels":
      '<Relationships><Relationship Id="a" Target="a"/><Relationship Id="s" Type="x/styles" Target="styles.xml"/></Relationships>',
    "xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
    "xl/a": `<worksheet><cols><col min="1" max="1" hidden="1"/></cols><sheetData><row>${text("phone")}${text("seen")}</row>${row("1")}${row("2", ' hidden="1"')}</sheetData></worksheet>`,
  };
  const workbook = zipSync(
    Object.fromEntries(Object.entries(parts).map(([name, xml]) => [name, strToU8(xml)])),
  );
  expect(await sampleOf(workbook)).toEqual({
    fields: [{ name: "seen", type: "datetime" }],
    rows: [["2026-01-05 12:00:00"]],
  });
});
