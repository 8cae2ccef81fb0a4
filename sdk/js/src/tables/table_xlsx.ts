// Cell values of an Office Open XML workbook. A column's role determines whether a number is a date.
import { unzipSync } from "fflate";
import { checkLimit, Refusal } from "./refusal.ts";
import { type Cell, emptyCell, numberCell, type Row, type Table, TableBudget, textCell } from "./table.ts";
import { attribute, element, elements, parseXml, type XmlElement } from "./xml.ts";

export function readXlsx(bytes: Uint8Array): Table[] {
  let unpackedBytes = 0;
  const unpack = (path: string): Uint8Array | undefined => {
    try {
      return unzipSync(bytes, {
        filter: ({ name, originalSize }) => {
          if (name === path) unpackedBytes += originalSize;
          checkLimit("unpacked_bytes", unpackedBytes);
          return name === path;
        },
      })[path];
    } catch (fault) {
      throw fault instanceof Refusal ? fault : new Refusal("workbook");
    }
  };
  const part = (path: string): XmlElement => {
    const content = unpack(path);
    if (!content) throw new Refusal(path === "xl/workbook.xml" ? "zip" : "workbook");
    return parseXml(new TextDecoder().decode(content));
  };
  const linked = (link: XmlElement | undefined): XmlElement => {
    const target = attribute(link, "Target");
    return part(target.startsWith("/") ? target.slice(1) : `xl/${target}`);
  };

  if (unpack("content.xml")) throw new Refusal("format", {}, "OpenDocument");
  const workbook = part("xl/workbook.xml");
  const links = elements(part("xl/_rels/workbook.xml.rels"), "Relationship");
  const shared = links.find((link) => attribute(link, "Type").endsWith("/sharedStrings"));
  const strings = shared ? elements(linked(shared), "si").map(richText) : [];
  const has1904Dates = ["1", "true"].includes(attribute(element(workbook, "workbookPr"), "date1904"));
  const budget = new TableBudget();
  return elements(workbook, "sheets/sheet").map((sheet) => {
    const content = linked(links.find((link) => attribute(link, "Id") === attribute(sheet, "id")));
    const rows: Row[] = [];
    let number = 0;
    for (const row of elements(content, "sheetData/row")) {
      number = Number(attribute(row, "r")) || number + 1;
      budget.append(rows, readRow(row, strings, number));
    }
    return { sheet: attribute(sheet, "name"), rows, has1904Dates };
  });
}

const richText = (item: XmlElement | undefined): string =>
  [...elements(item, "t"), ...elements(item, "r/t")].map(({ text }) => text).join("");

function readRow(source: XmlElement, strings: readonly string[], number: number): Row {
  const cells: Cell[] = [];
  let column = 0; // from 1
  for (const node of elements(source, "c")) {
    const letters = [...attribute(node, "r").replaceAll(/[^A-Z]/g, "")];
    column = letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) || column + 1;
    const cell = readCell(node, strings, number);
    if (!cell.text) continue;
    checkLimit("columns", column, { row: number });
    cells[column - 1] = cell;
  }
  return { number, cells: Array.from(cells, (cell) => cell ?? emptyCell) };
}

function readCell(cell: XmlElement, strings: readonly string[], row: number): Cell {
  const type = attribute(cell, "t") || "n";
  const value = element(cell, "v")?.text;
  if (type === "inlineStr") return textCell(richText(element(cell, "is")), row);
  // A formula without a stored result must not pass for an empty cell.
  if (!value) return { text: type === "n" && element(cell, "f") ? "#N/A" : "" };
  if (type === "b") return { text: value === "0" ? "FALSE" : "TRUE" };
  if (type === "n") return numberCell(Number(value));
  const text = type === "s" ? strings[Number(value)] : value;
  if (text === undefined) throw new Refusal("workbook", { row });
  return textCell(text, row);
}
