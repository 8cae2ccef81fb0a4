// Proposes a sample from the start of a CSV file or workbook. Hidden sheets, rows and columns are never included.

import {
  cellAt,
  formattedText,
  isNoteRow,
  isTotalRow,
  isWorkbook,
  limits,
  looksLikeDate,
  type Row,
  type Sheet,
  visibleSheets,
  withHeadings,
} from "circula/internal";
import { type Cell, Refusal, readTables } from "circula/tables";
import { dayMs } from "../time.ts";
import type { Sample, SampleField } from "./sample.ts";

/** The data file itself may have gigabytes. */
const textBytes = 1 << 20;
const textLines = 2000;
const rowsRead = 100;
const cellCharacters = 200;

const extent = ({ cells }: Row) => cells.findLastIndex(({ text }) => text) + 1;

/** The position of the first row that spans the table's usual width, which a title does not. */
export function headingRowOf({ rows }: Sheet): number {
  const usual = rows.map(extent).sort((a, b) => a - b)[rows.length >> 1] ?? 0;
  const spans = (row: Row) => extent(row) >= usual && row.cells.filter(({ text }) => text).length * 2 > usual;
  return Math.max(0, rows.findIndex(spans));
}

/** The right separator gives the most rows the same number of cells as the headings. */
function regularity(sheet: Sheet): number {
  const width = sheet.rows[headingRowOf(sheet)]?.cells.length ?? 0;
  const regular = sheet.rows.filter(({ cells }) => cells.length === width).length;
  return width > 1 ? regular * limits.columns + width : 0;
}

function firstLines(start: Uint8Array, fileBytes: number): Uint8Array {
  const breaks: number[] = [];
  for (let at = 0; at < start.length && breaks.length < textLines; at += 1)
    if (start[at] === 10 || start[at] === 13) breaks.push(at);
  if (breaks.length < textLines && fileBytes === start.length) return start;
  // In little-endian UTF-16, a line break has one more byte.
  return start.subarray(0, (breaks.at(-1) ?? 0) + (start[0] === 0xff ? 2 : 1));
}

/** The first rows of each sheet that has any. Throws a `Refusal`. */
export async function readSheets(file: Blob): Promise<Sheet[]> {
  const start = new Uint8Array(await file.slice(0, textBytes).arrayBuffer());
  const isText = !isWorkbook(start);
  if (!isText && file.size > limits.file_bytes)
    throw new Refusal("file_bytes", {}, String(limits.file_bytes));
  const bytes = isText ? firstLines(start, file.size) : new Uint8Array(await file.arrayBuffer());
  const sheets = visibleSheets(readTables(bytes), { hidden_rows: "skip" })
    .map(({ fault, rows, ...sheet }) => ({
      ...sheet,
      rows: rows.slice(0, rowsRead),
      ...(fault && rows.length < rowsRead && { fault }),
    }))
    .filter(({ rows, fault }) => rows.length > 0 || fault);
  if (sheets.length === 0) throw new Refusal("empty");
  if (!isText) return sheets;
  // An open quotation mark ends the rows early with the right separator only, which would then lose.
  const end = Math.min(...sheets.map(({ rows, fault }) => (fault ? rows.length : rowsRead)));
  const score = (sheet: Sheet) => regularity({ ...sheet, rows: sheet.rows.slice(0, Math.max(end, 1)) });
  return sheets.sort((a, b) => score(b) - score(a)).slice(0, 1);
}

function displayed(cell: Cell, has1904Dates: boolean | undefined): string {
  const text = formattedText(cell, has1904Dates);
  const dayPart = cell.isNumber && cell.format?.isDate ? Number(cell.text) % 1 : 0;
  if (dayPart > 0 && text && !text.includes(":"))
    return `${text} ${new Date(Math.min(dayPart * dayMs + 500, dayMs - 1)).toISOString().slice(11, 19)}`;
  const characters = Array.from(text || cell.text);
  return characters.slice(0, cellCharacters).join("") + (characters.length > cellCharacters ? "…" : "");
}

/** Leading zeros, or more digits than a spreadsheet keeps, indicate a code. */
function suggestedType(cells: readonly string[]): SampleField["type"] {
  const filled = cells.filter((text) => !/^(-*|\/|n\/?a|null)$/i.test(text));
  const all = (pattern: RegExp) => filled.every((text) => pattern.test(text.normalize("NFKC")));
  if (filled.length === 0) return "string";
  if (all(/^(true|false|是|否)$/i)) return "boolean";
  if (all(/^[-+]?(0|[1-9]\d{0,14}|[1-9]\d{0,2}([, ]\d{3})+)$/)) return "integer";
  if (all(/^[-+]?(0|[1-9]\d{0,14}|[1-9]\d{0,2}([, ]\d{3})+)([.,]\d+)?(e[-+]?\d+)?$/i)) return "number";
  if (!filled.every((text) => looksLikeDate({ text }))) return "string";
  return filled.some((text) => /\d:\d\d/.test(text)) ? "datetime" : "date";
}

/** Cells stay as they are written. Throws a `Refusal`. */
export function proposedSample(whole: Sheet, headingRow = headingRowOf(whole)): Sample {
  const headings = whole.rows[headingRow] ?? { number: 0, cells: [] };
  const sheet = withHeadings(whole, { row: headings, remarks: [], begin: headingRow, end: headingRow + 1 });
  const data = sheet.rows.filter((row) => !isNoteRow(sheet, row) && !isTotalRow(sheet, row));
  const long = !sheet.sheet && data.find((row) => extent(row) > headings.cells.length);
  if (long) throw new Refusal("extra_cells", { row: long.number });
  const columns = Array.from({ length: Math.max(...[headings, ...data].map(extent)) }, (_, at) => {
    const [name = "", ...cells] = [headings, ...data].map((row) =>
      displayed(cellAt(row, at), sheet.has1904Dates),
    );
    return {
      name: name || `#${at + 1}`,
      cells,
      isShown: !sheet.hiddenColumns?.has(at) && (name || cells.join("")),
    };
  }).filter(({ isShown }) => isShown);
  return {
    fields: columns.map(({ name, cells }) => ({ name, type: suggestedType(cells) })),
    rows: data.map((_, at) => columns.map(({ cells }) => cells[at] ?? "")),
  };
}
