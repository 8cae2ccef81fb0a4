// CSV as libcsv reads it for the command: payment services leave quotes inside cells unescaped, and pad quoted cells.
import { checkLimit, Refusal } from "./refusal.ts";
import { type Cell, type Row, type Table, TableBudget, textCell } from "./table.ts";

export const separators = [",", ";", "\t", "|"];

/** Every line of `text` ends with \n. With `hasProse`, a cell of a correctly quoted file may look like several rows. */
export function readCsv(text: string, separator: string, { hasProse = false } = {}): Table {
  const rows: Row[] = [];
  const budget = new TableBudget();
  try {
    for (const row of csvRows(text, separator, hasProse && isStrict(text, separator))) {
      budget.spend(row.cells.length, 0);
      if (row.cells.some(({ text }) => text)) checkLimit("rows", rows.push(row));
    }
  } catch (fault) {
    if (!(fault instanceof Refusal)) throw fault;
    return { sheet: "", rows, fault };
  }
  return { sheet: "", rows };
}

const paddingFor = (separator: string): string => (separator === "\t" ? " *" : "[ \\t]*");

const unpadded = (cell: string): string => cell.replaceAll(/^[ \t]+|(?<![ \t])[ \t]+$/g, "");

/** Whether every quotation mark encloses a cell, or is doubled. */
function isStrict(text: string, separator: string): boolean {
  const padding = paddingFor(separator);
  const cell = new RegExp(
    `(?:${padding}"[^"]*(?:""[^"]*)*"${padding}|[^"${separator}\\n]*)[${separator}\\n]`,
    "y",
  );
  while (cell.lastIndex < text.length) if (!cell.test(text)) return false;
  return true;
}

function* csvRows(text: string, separator: string, trustsQuotes: boolean): Generator<Row> {
  const padding = paddingFor(separator);
  const openingQuote = new RegExp(`${padding}"`, "y");
  const quotedEnd = new RegExp(`""|"${padding}[${separator}\\n]`, "g");
  const plainEnd = new RegExp(`[${separator}\\n]`, "g");
  let cells: Cell[] = [];
  for (let at = 0, row = 1; at < text.length;) {
    openingQuote.lastIndex = at;
    const isQuoted = openingQuote.test(text);
    const [from, end] = isQuoted ? [openingQuote.lastIndex, quotedEnd] : [at, plainEnd];
    end.lastIndex = from;
    let found = end.exec(text);
    while (found?.[0] === '""') found = end.exec(text);
    const cell = text.slice(from, found?.index);
    // A stray opening quote swallows the following rows, up to the end of the next quoted cell.
    const isSuspect = !trustsQuotes && cell.includes('"');
    const laterLines = isSuspect && cell.includes("\n") ? cell.slice(cell.indexOf("\n")) : "";
    if (!found || laterLines.split(separator, 3).length > 2) throw new Refusal("quote", { row });
    checkLimit("columns", cells.push(textCell(isQuoted ? cell.replaceAll('""', '"') : unpadded(cell), row)), {
      row,
    });
    at = end.lastIndex;
    if (text[at - 1] !== "\n") continue;
    yield { number: row, cells };
    cells = [];
    row += 1;
  }
}
