// Reads a bank statement in any supported format (docs/guides/reconciliation.md). The format is detected from the content.
import { decodedText, magicOf } from "../tables/file_text.ts";
import { withHeadings } from "../tables/headings.ts";
import { checkLimit, excerpts, Refusal } from "../tables/refusal.ts";
import { type Sheet, visibleSheet, visibleSheets } from "../tables/sheet.ts";
import type { Table } from "../tables/table.ts";
import { readCsv, separators } from "../tables/table_csv.ts";
import { readXlsx } from "../tables/table_xlsx.ts";
import { limits, matches } from "../tables/vocabulary.ts";
import { findHeadings, missingHeadings } from "./layout.ts";
import type { ReadOptions } from "./read_options.ts";
import type { Statement } from "./statement.ts";
import { camtStatement } from "./statement_iso20022.ts";
import { tableStatement } from "./statement_table.ts";

/** Throws a `Refusal` unless every cell that affects the result is understood completely. */
export function readStatement(bytes: Uint8Array, options: ReadOptions): Statement {
  checkLimit("file_bytes", bytes.length);
  const magic = magicOf(bytes);
  if (magic === "PK\x03\x04") return workbookStatement(readXlsx(bytes), options);
  if (magic === "\xd0\xcf\x11\xe0") throw new Refusal("xls_in_browser");
  if (magic === "%PDF") throw new Refusal("format", {}, "PDF");
  const { text, encoding } = decodedText(bytes, options.encoding);
  const head = text.trimStart().slice(0, 2048);
  if (!head || text.includes("\0")) throw new Refusal("empty");
  if (matches("mt940", head)) throw new Refusal("format", {}, "MT940");
  if (matches("ofx", head)) throw new Refusal("format", {}, "OFX");
  if (!head.startsWith("<")) return csvStatement(text, encoding, options);
  if (matches("markup_workbook", head)) throw new Refusal("markup_workbook");
  return camtStatement(text, options);
}

function workbookStatement(tables: readonly Table[], options: ReadOptions): Statement {
  const sheets = visibleSheets(tables, options);
  const readable = sheets.flatMap((sheet) => {
    const headings = findHeadings(sheet, options);
    return headings ? [{ sheet, headings }] : [];
  });
  const [chosen, rival] = readable;
  if (!chosen) throw missingHeadings(sheets);
  if (rival) throw new Refusal("sheets", {}, excerpts(readable.map(({ sheet }) => sheet.sheet)));
  return tableStatement(withHeadings(chosen.sheet, chosen.headings), options);
}

/** The separator is the one that yields a heading row. */
function csvStatement(text: string, encoding: string, options: ReadOptions): Statement {
  const attempts: Sheet[] = [];
  for (const separator of separators) {
    const sheet = visibleSheet({ ...readCsv(text, separator), encoding }, options);
    const headings = findHeadings(sheet, options);
    if (headings) return tableStatement(withHeadings(sheet, headings), options);
    attempts.push({ ...sheet, rows: sheet.rows.slice(0, limits.title_rows) });
  }
  throw missingHeadings(attempts);
}
