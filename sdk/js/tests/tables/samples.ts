// Files, and the cells that both readers must find in them. readers.ts defines the notation.
import type { Input } from "./readers.ts";
import { fixture, type Sheet, xlsx } from "./workbooks.ts";

export interface Sample extends Input {
  readonly name: string;
  /** The lines of the tables (of a text file, only the first), or the beginning of a refusal. */
  readonly expected: readonly string[];
}

const sheet = (name: string, content: Sheet, ...expected: string[]): Sample => ({
  name,
  bytes: xlsx(content),
  expected: expected[0]?.match(/^(!|table)/) ? expected : ["table S", ...expected],
});
const text = (content: string, attributes = "") =>
  `<c t="inlineStr" ${attributes}><is><t>${content}</t></is></c>`;

const numbers = [
  ["1.5E-6", "0.0000015"],
  ["3.9999999999999998E-7", "0.0000004"],
  ["0.01000001", "0.01000001"],
  ["3.3333333333333335E-7", "0.000000333333333333333"],
  ["3.14159265358979", "3.14159265358979"],
  ["999999999999999", "999999999999999"],
  ["1234567890123.45", "1234567890123.45"],
  ["1234567890123455", "1.23456789012346e+15"],
  ["0.99999999999999989", "1"],
  ["0.30000000000000004", "0.3"],
  ["9.9999999976716936E-2", "0.1"],
  ["-1200.09999999404", "-1200.1"],
  ["5.5511151231257827E-17", "0"],
  ["-1.49011611938477E-08", "0"],
  ["-0", "0"],
  ["NaN", '"#NUM!" error'],
  ["0x10", '"#NUM!" error'],
].map(([stored, shown]) =>
  sheet(`the number ${stored}`, { rows: `<row><c><v>${stored}</v></c></row>` }, `1: ${shown}`),
);

const formatCases: [format: string | number, value: number, facts: string][] = [
  [10, 0.025, "scale=2 decimals=2 percent"],
  [4, 1200, "decimals=2"],
  [31, 46146, "date"],
  [49, 5, ""],
  ['0.0"%"', 2.5, "decimals=1 percent"],
  ["#,##0,", 5000, "scale=-3 decimals=0"],
  ['#,##0.0,,"M"', 5000000, "unit=M scale=-6 decimals=1"],
  ['0\\.0,"万元"', 120000, "unit=万元 scale=-4 decimals=1"],
  ["0!.0000", 120000, "scale=-4 decimals=4"],
  ['0"."00,,"亿"', 120000000, "unit=亿 scale=-8 decimals=2"],
  ['0"万"0000', 120000, "unit=万 scale=-4 decimals=4"],
  ['0.00,,"万"\n%', 120000, "unit=万 scale=-4 decimals=2"],
  ['0.00"万元"', 12, "unit=万元 decimals=2"],
  ['General"元/千次"', 12, "unit=元/千次"],
  ['[>=10000]0\\.0,"万";0', 120000, "unit=万 scale=-4 decimals=1"],
  ['[>=10000]0\\.0,"万";0', -5, "decimals=0"],
  ["[>=10000000]##\\,##\\,##\\,##0;##\\,##0", 12000, "decimals=0"],
  ['"RMB"#,##0.00;[Red]-"RMB"#,##0.00', -20000, "unit=RMB decimals=2"],
  ["[$€-407]\\ #,##0.00", 5, "unit=€ decimals=2"],
  ['_ "¥"* #,##0.00_ ;_ "¥"* \\-#,##0.00_ ;_ "¥"* "-"??_ ;_ @_ ', 0, "unit=¥ decimals=0"],
  ["#,##0.00_);\\(#,##0.00\\)", -5, "decimals=2"],
  ["0.00;[Red]0.00", -5, "decimals=2"],
  ['0.00" CR";0.00" DR"', -5, "unit=DR decimals=2"],
  ["[DBNum2][$-804]General", 5, ""],
  ["000000", 123, "decimals=0 width=6"],
  ["0.00E+00", 123, ""],
  ['yyyy"年"m"月"d"日"', 46146, "date"],
  ["[h]:mm:ss.00", 1.5, "date"],
  [";;;", 5, "hides"],
  [";;;", 0, ""],
  ['"paid"', 5, "hides"],
  ["0.00;", -5, "hides"],
  ["0.00;0.00", -5, "decimals=2 hides"],
  ["\\-0.00;0.00", 5, "decimals=2 hides"],
];
const formats = formatCases.map(([format, value, facts]) =>
  sheet(
    `${value} in the format ${format}`,
    { rows: `<row><c s="2"><v>${value}</v></c></row>`, formats: [format] },
    `1: ${value} ${facts}`.trim(),
  ),
);

const sheets = [
  sheet(
    "escapes, and phonetic runs",
    {
      rows: `<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c>${text("_x005F_x000D_ _xD83D__xDE00_ _xD83D_ _x12_")}${text("R & D <![CDATA[&amp;]]>\x01x")}</row>`,
      strings: "<si><t>a_x000D_\nb</t></si><si><t>東京</t><rPh><t>トウキョウ</t></rPh></si>",
    },
    '1: "a b" lines="a\\nb" | "東京" | "_x000D_ 😀 \ufffd _x12_" | "R & D &amp; x"',
  ),
  sheet(
    "strike-through",
    {
      rows: '<row><c s="1"><v>5</v></c><c t="s"><v>0</v></c><c t="s" s="1"><v>1</v></c></row>',
      strings:
        "<si><r><rPr><strike/></rPr><t>5</t></r><r><t>6</t></r></si><si><r><rPr><b/></rPr><t>7</t></r></si>",
    },
    '1: 5 struck | "56" struck | "7"',
  ),
  sheet(
    "formats of text",
    {
      rows: `<row>${text("5", 's="2"')}${text("5", 's="3"')}${text("5", 's="4"')}</row>`,
      formats: ['@"万元"', ";;;", "0%"],
    },
    '1: "5" unit=万元 | "5" hides | "5"',
  ),
  sheet(
    "formulas and errors",
    {
      rows: '<row><c><f/><v/></c><c t="str"><f/></c><c t="str"><f/><v/></c><c><f/><v>0</v></c><c t="e"><v>#BUSY!</v></c><c t="b"><v>1</v></c></row>',
    },
    '1: "#N/A" error | "#N/A" error | "" | 0 | "#BUSY!" error | "TRUE"',
  ),
  sheet(
    "a formula that awaits calculation",
    {
      rows: "<row><c><f/><v>0</v></c><c><f/><v>2</v></c><c><v>0</v></c></row>",
      settings: '<calcPr fullCalcOnLoad="1"/>',
    },
    '1: "#N/A" error | 2 | 0',
  ),
  sheet(
    "hidden sheets, rows and columns",
    {
      rows: ['hidden="true"', 'ht="0"', 'hidden="0" ht="15" collapsed="1"']
        .map((row) => `<row ${row}>${text("a")}</row>`)
        .join(""),
      layout:
        '<cols><col min="1" max="1" width="9"/><col min="2" max="2" width="0"/><col min="256" max="16384" hidden="1"/></cols>',
      state: "veryHidden",
    },
    "table S hidden",
    '1: (hidden) "a"',
    '2: (hidden) "a"',
    '3: "a"',
    "hidden B",
    "hidden IV",
  ),
  sheet(
    "merged ranges that are filled, overlapping, empty or huge",
    {
      rows: `<row>${text("a")}${text("b")}</row><row>${text("a")}</row><row r="4">${text("c", 'r="B4"')}</row><row>${text("d")}${text("e")}</row>`,
      layout: `<mergeCells>${["A5:XFD1048576", "A1:A2", "A2:B3", "A4:B4", "B1:B1"].map((ref) => `<mergeCell ref="${ref}"/>`).join("")}</mergeCells>`,
    },
    '1: "a" | "b"',
    '5: "d"',
    "merged A1:A2",
    "merged A5:IV1048576",
  ),
  sheet(
    "text outside the cells",
    {
      rows: "",
      layout: '<headerFooter><oddHeader>&amp;R&amp;"宋体,常规"&amp;10单位：万元</oddHeader></headerFooter>',
      drawing:
        "<xdr:sp><xdr:txBody><a:p><a:r><a:t>In </a:t></a:r><a:r><a:t>USD</a:t></a:r></a:p></xdr:txBody></xdr:sp>",
    },
    "annotation 单位：万元",
    "annotation In USD",
  ),
  sheet(
    "rows out of order",
    { rows: `<row r="2">${text("b")}</row><row r="1">${text("a")}</row>` },
    '1: "a"',
    '2: "b"',
  ),
  sheet("an attribute with two values", { rows: '<row hidden="0" hidden="1"/>' }, "! the XML is malformed"),
  sheet(
    "a missing shared string",
    { rows: '<row><c t="s"><v>0</v></c></row>' },
    "! row 1: the workbook or zip archive is damaged",
  ),
  sheet(
    "a long format",
    { rows: "", formats: ["0".repeat(1025)] },
    "! a number format exceeds the limit of 1024 bytes",
  ),
  {
    name: "an amount that differs from its checksum",
    bytes: Buffer.from(
      Buffer.from(xlsx({ rows: "<row><c><v>1200</v></c></row>" }))
        .toString("latin1")
        .replace("1200", "7200"),
      "latin1",
    ),
    expected: ["! the workbook or zip archive is damaged"],
  },
];

/** display.xlsx and display.xls are the same workbook. */
export const displayed = [
  "table Deposits",
  '1: "入金明细"',
  "2: 0.025 scale=2 decimals=1 percent | 120000 unit=万元 scale=-4 decimals=1 | -20000 unit=RMB decimals=2 | 123 decimals=0 width=6",
  "3: 46146 date | 5 hides | 12 unit=万元 decimals=2 | 0.0000015",
  "4: (hidden) 88000",
  '5: 4 | 350 struck | "oldnew" struck',
  '6: "" | 0.1 | "#DIV/0!" error | "R4"',
  "hidden D",
  "merged A1:C1",
  "merged A5:A6",
  "annotation 单位：元",
  "annotation 含税",
  "table 去年 hidden",
  "1: 0.05",
];

const inDoubt = "! the file's encoding cannot be determined";
const encodingCases: [name: string, bytes: string, encoding: string, text?: string][] = [
  [
    "Windows-1252",
    "Gr\xf6\xdfe \xe0 5 \x80 \x96 \x93F\xf6rderung\x94 informa\xe7\xe3o",
    "windows-1252",
    "Größe à 5 € – “Förderung” informação",
  ],
  [
    "a line of dashes in Windows-1252",
    "M\xfcller \x97\x97\x97\x97\x97\x97 F\xf6rderung \xe0 5",
    "windows-1252",
    "Müller —————— Förderung à 5",
  ],
  ["one accent in UTF-8", "M\xc3\xbcller", "utf-8", "Müller"],
  ["GBK", "\xbd\xbb\xd2\xd7\xbd\xf0\xb6\xee\xa3\xa8\xd4\xaa\xa3\xa9", "gb18030", "交易金额（元）"],
  ["two short headings in GBK", "\xc8\xd5\xc6\xda \xbd\xf0\xb6\xee", "gb18030", "日期 金额"],
  [
    "traditional characters in GBK",
    "\xbd\xbb\xd2\xd7\xc8\xd5\xc6\xda \x8e\xc5\xb7N \xbd\xf0\xee~ \xd5\xaa\xd2\xaa",
    "gb18030",
    "交易日期 幣種 金額 摘要",
  ],
  ["Big5", "\xa5\xe6\xa9\xf6\xa4\xe9\xb4\xc1,\xaa\xf7\xc3B,\xbaK\xadn", inDoubt],
  [
    "UTF-16 without a byte-order mark",
    Buffer.from("Amount (元)", "utf16le").toString("latin1"),
    "utf-16le",
    "Amount (元)",
  ],
];
const cellLine = (written: string, text = written.replaceAll("\xa0", " ")): string =>
  `1: ${JSON.stringify(text)}${text === written ? "" : ` lines=${JSON.stringify(written)}`}`;
const encoded = encodingCases.map(([name, bytes, encoding, content]) => ({
  name,
  bytes: Buffer.from(bytes, "latin1"),
  expected: content ? [`table ${encoding}`, cellLine(content)] : [encoding],
}));

const given = (name: string, bytes: string, encoding: string, ...expected: string[]): Sample => ({
  name,
  bytes: Buffer.from(bytes, "latin1"),
  encoding,
  expected,
});

export const samples: readonly Sample[] = [
  ...numbers,
  ...formats,
  ...sheets,
  { name: "display.xlsx", bytes: fixture("display.xlsx"), expected: displayed },
  ...encoded,
  given("Big5 on request", "\xaa\xf7\xc3B", "Big5", "table big5", '1: "金額"'),
  given("the euro sign of Windows in GBK", "\xbd\xf0\xb6\xee\x80", "gbk", "table gb18030", '1: "金额€"'),
  given("another name of an encoding", "A\xc0\xe0", "GBK", "table gb18030", '1: "A类"'),
  given("a byte-order mark against the option", "\xef\xbb\xbf\xc3\xbc", "gbk", "table utf-8", '1: "ü"'),
  given("a wrong encoding", "a\r\n\xfc", "utf-8", "! row 2: the text is not valid in the encoding utf-8"),
  given("an unknown encoding", "a", "koi8", '! the encoding "koi8" is not supported'),
  given("an error value in CSV", "#REF!,#1", "", "table utf-8", '1: "#REF!" error | "#1"'),
];
