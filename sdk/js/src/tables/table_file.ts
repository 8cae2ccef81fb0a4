// Reads the tables of a file. The format is detected from the content.
import { decodedText, magicOf } from "./file_text.ts";
import { Refusal } from "./refusal.ts";
import type { Table } from "./table.ts";
import { readCsv, separators } from "./table_csv.ts";
import { readXlsx } from "./table_xlsx.ts";

const xlsxMagic = "PK\x03\x04";
const xlsMagic = "\xd0\xcf\x11\xe0";

export const isWorkbook = (bytes: Uint8Array): boolean => [xlsxMagic, xlsMagic].includes(magicOf(bytes));

export function readWorkbook(bytes: Uint8Array): Table[] {
  if (magicOf(bytes) === xlsMagic) throw new Refusal("xls_in_browser");
  return readXlsx(bytes);
}

/** The sheets of a workbook, or a text file parsed once with each possible separator. Throws a `Refusal`. */
export function readTables(bytes: Uint8Array, givenEncoding = ""): Table[] {
  if (isWorkbook(bytes)) return readWorkbook(bytes);
  const { text, encoding } = decodedText(bytes, givenEncoding);
  return separators.map((separator) => ({ ...readCsv(text, separator, { hasProse: true }), encoding }));
}
