// Builds workbooks byte by byte, so that a test can contain what no installed spreadsheet writes.
import { readFileSync } from "node:fs";
import { strToU8, zipSync } from "fflate";

export const fixture = (name: string): Buffer =>
  readFileSync(new URL(`../../../../tests/vectors/reconciliation/${name}`, import.meta.url));

export const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;").replaceAll("\n", "&#10;");

export const zipped = (parts: Readonly<Record<string, string>>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, strToU8(text)])), {
    level: 0,
    mtime: "2026-05-04",
  });

export interface Sheet {
  /** The content of <sheetData>. */
  readonly rows: string;
  /** Other elements of the worksheet. */
  readonly layout?: string;
  readonly strings?: string;
  /** Style 1 is struck through. The following styles have these format codes or built-in ids. */
  readonly formats?: readonly (string | number)[];
  readonly state?: string;
  /** Other elements of the workbook. */
  readonly settings?: string;
  readonly drawing?: string;
}

const links = (targets: Record<string, string>) =>
  `<Relationships>${Object.entries(targets)
    .map(([type, target]) => `<Relationship Id="${type}" Type="relationships/${type}" Target="${target}"/>`)
    .join("")}</Relationships>`;

export function xlsx({
  rows,
  layout = "",
  strings = "",
  formats = [],
  state = "visible",
  settings = "",
  drawing = "",
}: Sheet): Uint8Array {
  const id = (format: string | number, at: number) => (typeof format === "number" ? format : 164 + at);
  const codes = formats.map((format, at) =>
    typeof format === "number"
      ? ""
      : `<numFmt numFmtId="${id(format, at)}" formatCode="${escaped(format)}"/>`,
  );
  const styles = formats.map((format, at) => `<xf numFmtId="${id(format, at)}"/>`);
  return zipped({
    "xl/workbook.xml": `<workbook><sheets><sheet name="S" state="${state}" r:id="worksheet"/></sheets>${settings}</workbook>`,
    "xl/_rels/workbook.xml.rels": links({
      worksheet: "/xl/worksheets/s.xml",
      sharedStrings: "strings.xml",
      styles: "./styles.xml",
    }),
    "xl/strings.xml": `<sst>${strings}</sst>`,
    "xl/styles.xml": `<styleSheet><numFmts>${codes.join("")}</numFmts><fonts><font><strike val="0"/></font><font><strike/></font></fonts><cellXfs><xf/><xf fontId="1"/>${styles.join("")}</cellXfs></styleSheet>`,
    "xl/worksheets/s.xml": `<worksheet><sheetData>${rows}</sheetData>${layout}</worksheet>`,
    "xl/worksheets/_rels/s.xml.rels": links({ drawing: "../drawing.xml" }),
    "xl/drawing.xml": `<xdr:wsDr>${drawing}</xdr:wsDr>`,
  });
}

export const u16 = (...values: number[]): Buffer => Buffer.from(Uint16Array.from(values).buffer);
export const u32 = (...values: number[]): Buffer => Buffer.from(Uint32Array.from(values).buffer);

/** A record of an .xls file. A string stands for its bytes. */
export function record(type: number, ...fields: (Buffer | string)[]): Buffer {
  const body = Buffer.concat(
    fields.map((one) => (typeof one === "string" ? Buffer.from(one, "latin1") : one)),
  );
  return Buffer.concat([u16(type, body.length), body]);
}

/** One sheet, in a compound file with an allocation table, a directory and 8 sectors of records. */
export function xls(
  globals: readonly Buffer[],
  cells: readonly Buffer[],
  { isExcel95 = false } = {},
): Uint8Array {
  const [start, end] = [record(0x809, u16(isExcel95 ? 0x500 : 0x600, 0)), record(0x0a)];
  const head = (offset: number) =>
    Buffer.concat([
      start,
      ...globals,
      record(0x85, u32(offset), u16(0), isExcel95 ? "\x01S" : "\x01\0S"),
      end,
    ]);
  const [none, endOfChain] = [0xffffffff, 0xfffffffe];
  const file = Buffer.alloc(11 * 512);
  file.write("d0cf11e0a1b11ae1", "hex");
  file.set(Buffer.concat([u16(9, 6, 0, 0, 0), u32(0, 1, 1, 0, 4096, endOfChain, 0, endOfChain, 0, 0)]), 30);
  file.set(u32(0xfffffffd, endOfChain, 3, 4, 5, 6, 7, 8, 9, endOfChain), 512);
  file.set(u32(none, none, 1), 1024 + 68);
  file.write(isExcel95 ? "Book" : "Workbook", 1152, "utf16le");
  file.set(u32(none, none, none), 1152 + 68);
  file.set(u32(2, 4096), 1152 + 116);
  file.set(Buffer.concat([head(head(0).length), start, ...cells, end]), 1536);
  return file;
}
