// Reading files for an import. with_nodes/import.test.ts covers the page.
import { strToU8, zipSync } from "fflate";
import { expect, test, vi } from "vitest";
import { chooseLanguage } from "../src/language.ts";
import { columnsOf, type Kind, kinds, templateText } from "../src/pages/import/definition.ts";
import { suggestedMapping } from "../src/pages/import/mapping.ts";
import { slices } from "../src/pages/import/plan.ts";
import { mapRows, resolveFiles, sheetOf } from "../src/pages/import/rows.ts";
import { matchColumns, readSources } from "../src/pages/import/source.ts";

vi.stubGlobal("localStorage", {});
chooseLanguage("en");

function read(kind: Kind, content: string | Uint8Array, defaults = {}) {
  const [source] = readSources(kind, typeof content === "string" ? strToU8(content) : content);
  if (source.refusal) throw source.refusal;
  return mapRows(kind, source, { ...suggestedMapping(kind, sheetOf(source, {})), defaults }).rows;
}
const cellsOf = (...input: Parameters<typeof read>) => read(...input).map(({ cells }) => cells);

test.each(kinds)("the template for %s maps every column, in both languages", (kind) => {
  for (const language of ["zh", "en"] as const) {
    chooseLanguage(language);
    const [{ headings }] = readSources(kind, strToU8(templateText(kind)));
    expect([...matchColumns(kind, headings)]).toEqual(
      columnsOf(kind)
        .filter((column) => !column.not_in_template)
        .map(({ name }, at) => [name, [at]]),
    );
  }
});

test.each([
  ["CSV below a title", 'Inventory\r\nCode;Name (required)\r\n007;"道路"\r\nCode;Name (required)\r\n', 3],
  ["UTF-16", Buffer.from("\ufeff目录代码\t名称\n007\t道路", "utf16le"), 2],
  ["GB18030", Buffer.from("code,name\n007,\xb5\xc0\xc2\xb7", "latin1"), 2],
  ["JSON Lines", '{"@type":"Dataset","listing":"ls"}\n\n{"id":"007","name":"道路"}', 3],
  ["data.json", '{"dataset":[{"identifier":"007","title":"道路"}]}', 1],
  [
    "a graph",
    '{"@graph":[{"name":"x"},{"@type":"dcat:Dataset","dct:identifier":"007","dct:title":"道路"}]}',
    1,
  ],
])("reads %s", (_, content, row) => {
  expect(read("catalogue", content)).toEqual([{ row, cells: { code: "007", name: "道路" }, problems: [] }]);
});

test("reads the matching sheet of a workbook, with its numbers and dates", () => {
  const cell = (value: string | number) =>
    typeof value === "number" ? `<c><v>${value}</v></c>` : `<c t="inlineStr"><is><t>${value}</t></is></c>`;
  const sheet = (...rows: (string | number)[][]) =>
    strToU8(
      `<worksheet><sheetData>${rows.map((row) => `<row>${row.map(cell).join("")}</row>`).join("")}</sheetData></worksheet>`,
    );
  const workbook = zipSync({
    "xl/workbook.xml": strToU8(
      '<workbook><sheets><sheet name="Notes" id="a"/><sheet name="Data" id="b"/></sheets></workbook>',
    ),
    "xl/_rels/workbook.xml.rels": strToU8(
      '<Relationships><Relationship Id="a" Target="a"/><Relationship Id="b" Target="b"/></Relationships>',
    ),
    "xl/a": sheet(["金额"], ["In yuan"]),
    "xl/b": sheet(["金额（元）", "日期"], [1234.5, 46027]),
  });
  expect(cellsOf("deposits", workbook)).toEqual([{ amount: "1234.50", value_date: "2026-01-05" }]);
});

test("keeps line breaks, empty cells and long numbers, and fills in defaults", () => {
  expect(cellsOf("catalogue", 'Fields,Summary,Format\n"a\nb",,\nc,d,XML', { format: "CSV" })).toEqual([
    { data_items: "a\nb", summary: null, format: "CSV" },
    { data_items: "c", summary: "d", format: "XML" },
  ]);
  expect(cellsOf("catalogue", '{"id":12345678901234567,"publisher":{"identifier":"A"}}')).toEqual([
    { code: 12345678901234567n, owner: ["A"] },
  ]);
});

test.each([
  ['Amount\n"1,234"', "amount"],
  ["Date\n03/04/2026", "date"],
  ["Ref,Amount\nT-1,1,234.00", "extra_cells"],
  [`{"ref":"${"x".repeat(1_000_000)}"}`, "row_size"],
])("reports a row that could be misread (%#)", (content, problem) => {
  expect(read("deposits", content)[0]?.problems).toMatchObject([{ problem }]);
});

test.each([
  ["", "no rows"],
  ["Code,Name\n", "no rows"],
  ["%PDF-1.7\nx", "not supported"],
  [Uint8Array.of(0xd0, 0xcf, 0x11, 0xe0), "Save it as .xlsx"],
  [zipSync({ a: strToU8("a") }), "not supported"],
  ['Code,Name\n1,"open', "row 2: a quotation mark"],
  ['{\n"dataset":[', "not valid JSON"],
  ['{"id":1}\n{"id"', "Row 2"],
  ["[{},1]", "Row 2"],
  ["```json\n{}\n```", "Markdown"],
  ['{"success":true,"result":["river-levels"]}', "package_search"],
  ['{"success":false,"error":{}}', "error from CKAN"],
])("rejects an unusable file (%#)", (content, message) => {
  expect(() => read("catalogue", content)).toThrow(message);
});

test("tells a quoted description from a stray quotation mark", () => {
  expect(cellsOf("catalogue", 'Code,Summary\n1,"""Live""\na, b, c"')).toEqual([
    { code: "1", summary: '"Live"\na, b, c' },
  ]);
  expect(() => read("catalogue", 'Code,Name,Summary\n1,"a,b\n2,c,"d"')).toThrow("quotation mark");
});

const river = {
  id: "1",
  name: "river-levels",
  title: "River levels",
  notes: "Hourly",
  resources: [{ format: "CSV" }],
};
const search = JSON.stringify({ success: true, result: { count: 1, results: [river] } });

test.each([
  [JSON.stringify(river), 1],
  [JSON.stringify({ success: true, result: river }), 1],
  [search, 1],
  [`${search}\n${search}`, 2],
])("reads CKAN's titles, notes and resources (%#)", (content, rows) => {
  expect(cellsOf("catalogue", content)).toEqual(
    Array(rows).fill({ code: "1", name: "River levels", summary: "Hourly", format: ["CSV"] }),
  );
});

test("reports CKAN's unpublished datasets and missing pages", () => {
  const results = [{ ...river, private: true }, river, { ...river, state: "deleted" }];
  const content = strToU8(JSON.stringify({ success: true, result: { count: 250, results } }));
  const { rows, reading } = mapRows("catalogue", readSources("catalogue", content)[0], {
    positions: { code: 0 },
    defaults: {},
  });
  expect(rows.map(({ row }) => row)).toEqual([2]);
  expect(reading.lines("en").join()).toMatch(/250 datasets.*deleted in CKAN\): row 1, 3/);
});

test("skips JSON-LD nodes that only type a value", () => {
  const nodes = [
    { "@id": "urn:daily", "@type": "dct:Frequency" },
    { "@type": "dcat:Dataset", title: "Roads" },
  ];
  for (const document of [nodes, { "@graph": [nodes[0], { "@type": "dcat:Catalog", dataset: nodes[1] }] }])
    expect(cellsOf("catalogue", JSON.stringify(document))).toEqual([{ name: "Roads" }]);
});

test("takes an organisation from its code, if the file also has its name", () => {
  expect(cellsOf("deposits", "Member,Member code\nAcme,9135")).toEqual([
    { member: "9135", member_name: "Acme" },
  ]);
});

test("does not guess between data files of the same name", () => {
  const rows = read("assets", "Content digest\nfile:data/a.csv\nfile:2025/b.csv\nfile:2026/b.csv");
  resolveFiles(
    "assets",
    rows,
    new Map([
      ["a.csv", "aa"],
      ["b.csv", "bb"],
    ]),
  );
  expect(rows.map(({ cells: { content } }) => content)).toEqual(["aa", "file:2025/b.csv", "file:2026/b.csv"]);
});

test("slices respect both limits", () => {
  expect(slices([1, 1, 1, 9, 2, 20], 2, 10, (size) => size)).toEqual([[1, 1], [1, 9], [2], [20]]);
  expect(slices([6, 5, 5], 3, 10, (size) => size)).toEqual([[6], [5, 5]]);
});
