// Writes an .xlsx file. Unlike CSV, it types its cells, so no text becomes a formula or a rounded number.

import { strToU8, zipSync } from "fflate";

export type WorkbookCell = string | { readonly decimal: string };

export const workbookType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

const schemas = "http://schemas.openxmlformats.org";
const main = `xmlns="${schemas}/spreadsheetml/2006/main"`;
const links = `${schemas}/officeDocument/2006/relationships`;

const relationships = (targets: Record<string, string>) =>
  `<Relationships xmlns="${schemas}/package/2006/relationships">${Object.entries(targets)
    .map(([type, target]) => `<Relationship Id="${type}" Type="${links}/${type}" Target="${target}"/>`)
    .join("")}</Relationships>`;

const contentType = (part: string, type: string) =>
  `<Override PartName="/xl/${part}.xml" ContentType="${workbookType.replace(/sheet$/, type)}+xml"/>`;

const fixedParts = {
  "[Content_Types].xml": `<Types xmlns="${schemas}/package/2006/content-types"><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>${contentType("workbook", "sheet.main")}${contentType("worksheets/sheet1", "worksheet")}${contentType("styles", "styles")}</Types>`,
  "_rels/.rels": relationships({ officeDocument: "xl/workbook.xml" }),
  "xl/_rels/workbook.xml.rels": relationships({ worksheet: "worksheets/sheet1.xml", styles: "styles.xml" }),
  "xl/workbook.xml": `<workbook ${main} xmlns:r="${links}"><sheets><sheet name="Sheet1" sheetId="1" r:id="worksheet"/></sheets></workbook>`,
  // Style 1 keeps a cell as text when it is edited. Style 2 shows at least 2 decimals.
  "xl/styles.xml": `<styleSheet ${main}><numFmts><numFmt numFmtId="164" formatCode="0.00##"/></numFmts><fonts><font/></fonts><fills><fill/></fills><borders><border/></borders><cellXfs><xf/><xf numFmtId="49" applyNumberFormat="1"/><xf numFmtId="164" applyNumberFormat="1"/></cellXfs></styleSheet>`,
};

/** A spreadsheet's numbers have 15 digits, so a longer one is written as text. */
function cellXml(cell: WorkbookCell, place: string): string {
  const text = typeof cell === "string" ? cell : cell.decimal;
  if (typeof cell !== "string" && /^[\d.]{1,15}$/.test(text))
    return `<c r="${place}" s="2"><v>${text}</v></c>`;
  const escaped = text.replaceAll(/\p{Cc}/gu, "").replaceAll(/[&<>]/g, (mark) => `&#${mark.charCodeAt(0)};`);
  return `<c r="${place}" s="1" t="inlineStr"><is><t>${escaped}</t></is></c>`;
}

/** One sheet of up to 26 columns. */
export function workbook(rows: readonly (readonly WorkbookCell[])[]): Uint8Array<ArrayBuffer> {
  const lines = rows.map((row, index) => {
    const cells = row.map((cell, column) => cellXml(cell, `${String.fromCharCode(65 + column)}${index + 1}`));
    return `<row r="${index + 1}">${cells.join("")}</row>`;
  });
  const sheet = `<worksheet ${main}><cols><col min="1" max="26" width="28" customWidth="1"/></cols><sheetData>${lines.join("")}</sheetData></worksheet>`;
  const parts = Object.entries({ ...fixedParts, "xl/worksheets/sheet1.xml": sheet });
  const declaration = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>\n';
  return new Uint8Array(
    zipSync(Object.fromEntries(parts.map(([name, xml]) => [name, strToU8(declaration + xml)]))),
  );
}
