// Reads a bank statement in any supported format (docs/guides/reconciliation.md). The format is detected from the content.
import { decodedText, magicOf } from "../tables/file_text.ts";
import { checkLimit, excerpts, Refusal } from "../tables/refusal.ts";
import type { Table } from "../tables/table.ts";
import { readCsv, separators } from "../tables/table_csv.ts";
import { readXlsx } from "../tables/table_xlsx.ts";
import { limits, matches, normalized } from "../tables/vocabulary.ts";
import { findLayout, missingHeadings } from "./layout.ts";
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
  const { text } = decodedText(bytes);
  const head = text.trimStart().slice(0, 2048);
  if (!head || text.includes("\0")) throw new Refusal("empty");
  if (matches("mt940", head)) throw new Refusal("format", {}, "MT940");
  if (matches("ofx", head)) throw new Refusal("format", {}, "OFX");
  if (!head.startsWith("<")) return csvStatement(text, options);
  if (matches("markup_workbook", head)) throw new Refusal("markup_workbook");
  return camtStatement(text, options);
}

function workbookStatement(all: readonly Table[], options: ReadOptions): Statement {
  const choose = (tables: readonly Table[]): Refusal =>
    new Refusal("sheets", {}, excerpts(tables.map(({ sheet }) => sheet)));
  const tables = all.filter(({ sheet }) => !options.sheet || normalized(sheet) === normalized(options.sheet));
  if (options.sheet && tables.length === 0) throw choose(all);
  const readable = tables.flatMap((table) => {
    const layout = findLayout(table, options);
    return layout ? [{ table, layout }] : [];
  });
  const [chosen, rival] = readable;
  if (!chosen) throw missingHeadings(tables);
  if (rival) throw choose(readable.map(({ table }) => table));
  return tableStatement(chosen.table, chosen.layout, options);
}

/** The separator is the one that yields a heading row. */
function csvStatement(text: string, options: ReadOptions): Statement {
  const attempts: Table[] = [];
  for (const separator of separators) {
    const table = readCsv(text, separator);
    const layout = findLayout(table, options);
    if (layout) return tableStatement(table, layout, options);
    attempts.push({ ...table, rows: table.rows.slice(0, limits.title_rows) });
  }
  throw missingHeadings(attempts);
}
