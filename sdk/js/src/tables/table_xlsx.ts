// An Office Open XML workbook (ECMA-376, part 1, chapter 18).
import { CellStyles, type TextRun } from "./cell_styles.ts";
import { checkLimit, Refusal } from "./refusal.ts";
import { SheetBuilder } from "./sheet_builder.ts";
import { type Cell, emptyCell, type Table, TableBudget, textCell } from "./table.ts";
import { attribute, element, elements, type XmlElement } from "./xml.ts";
import { ZipArchive } from "./zip_archive.ts";

type Node = XmlElement | undefined;

const workbookPart = "xl/workbook.xml";
// Anything smaller shows no character.
const visibleRowPoints = 2;
const visibleColumnCharacters = 0.3;

export function readXlsx(bytes: Uint8Array): Table[] {
  const archive = new ZipArchive(bytes);
  if (archive.has("content.xml")) throw new Refusal("format", {}, "OpenDocument");
  if (archive.has("xl/workbook.bin")) throw new Refusal("format", {}, ".xlsb");
  if (!archive.has(workbookPart)) throw new Refusal("zip");
  const workbook = archive.xml(workbookPart);
  const links = archive.links(workbookPart);
  const cells = new CellReader(isFlagSet(element(workbook, "calcPr"), "fullCalcOnLoad"));
  for (const { type, path } of links.values()) {
    if (type === "sharedStrings" && archive.has(path)) cells.readStrings(archive.xml(path));
    if (type === "styles") cells.readStyles(archive.xml(path));
  }
  const budget = new TableBudget();
  return elements(element(workbook, "sheets"), "sheet").map((entry, at) => {
    checkLimit("worksheets", at + 1);
    const part = links.get(attribute(entry, "id"))?.path ?? "";
    const root = archive.xml(part);
    const sheet = new SheetBuilder(budget);
    readRows(element(root, "sheetData"), cells, sheet);
    readLayout(root, sheet);
    for (const { type, path } of archive.links(part).values()) {
      if ((type === "drawing" || type === "comments") && archive.has(path))
        addAnnotations(archive.xml(path), sheet);
    }
    return {
      ...sheet.finish(),
      sheet: unescaped(attribute(entry, "name")),
      isHidden: ["hidden", "veryHidden"].includes(attribute(entry, "state")),
      has1904Dates: isFlagSet(element(workbook, "workbookPr"), "date1904"),
    };
  });
}

class CellReader {
  readonly #awaitsCalculation: boolean;
  readonly #strings: TextRun[][] = [];
  readonly #styles = new CellStyles();

  constructor(awaitsCalculation: boolean) {
    this.#awaitsCalculation = awaitsCalculation;
  }

  readStrings(root: XmlElement): void {
    for (const item of elements(root, "si")) this.#strings.push(textRuns(item));
  }

  readStyles(root: XmlElement): void {
    for (const format of elements(element(root, "numFmts"), "numFmt"))
      this.#styles.defineFormat(
        indexAttribute(format, "numFmtId"),
        unescaped(attribute(format, "formatCode")),
      );
    const fonts = elements(element(root, "fonts"), "font").map(hasStrike);
    for (const style of elements(element(root, "cellXfs"), "xf"))
      this.#styles.addStyle(
        indexAttribute(style, "numFmtId"),
        fonts[indexAttribute(style, "fontId")] ?? false,
      );
  }

  read(cell: XmlElement, row: number): Cell {
    const type = attribute(cell, "t") || "n";
    const style = indexAttribute(cell, "s");
    const inline = type === "inlineStr" && element(cell, "is");
    if (inline) return this.#styles.text(textRuns(inline), style, row);
    const value = element(cell, "v")?.text;
    // Libraries that cannot calculate store no result, or store 0 and ask the spreadsheet to calculate on loading.
    const isUncalculated = type === "n" && (!value || (this.#awaitsCalculation && value === "0"));
    if ((value === undefined || isUncalculated) && element(cell, "f")) return textCell("#N/A", row);
    if (!value) return emptyCell;
    if (type === "n") return this.#styles.number(parseDouble(value), style);
    if (type === "s") {
      const runs = this.#strings[index(value)];
      if (!runs) throw new Refusal("workbook", { row });
      return this.#styles.text(runs, style, row);
    }
    const text = type !== "b" ? unescaped(value) : ["0", "false"].includes(value) ? "FALSE" : "TRUE";
    return { ...this.#styles.text([{ text }], style, row), ...(type === "e" && { isError: true }) };
  }
}

function readRows(data: Node, cells: CellReader, sheet: SheetBuilder): void {
  let number = 0;
  for (const row of elements(data, "row")) {
    number = indexAttribute(row, "r", number + 1);
    if (number === 0) throw new Refusal("workbook");
    if (isFlagSet(row, "hidden") || parseDouble(attribute(row, "ht")) < visibleRowPoints)
      sheet.hideRow(number);
    let column = -1;
    for (const cell of elements(row, "c")) {
      const reference = attribute(cell, "r");
      column = reference ? splitReference(reference).column : column + 1;
      sheet.set(number, column, cells.read(cell, number));
    }
  }
}

function readLayout(root: XmlElement, sheet: SheetBuilder): void {
  for (const columns of elements(root, "cols/col")) {
    const isNarrow = parseDouble(attribute(columns, "width")) < visibleColumnCharacters;
    if (!isFlagSet(columns, "hidden") && !isNarrow) continue;
    const first = indexAttribute(columns, "min");
    const last = indexAttribute(columns, "max", first);
    if (first === 0 || last === 0) throw new Refusal("workbook");
    sheet.hideColumns(first - 1, last - 1);
  }
  for (const merge of elements(element(root, "mergeCells"), "mergeCell")) {
    const range = attribute(merge, "ref");
    const colon = range.indexOf(":");
    if (colon < 0) continue;
    const [first, last] = [splitReference(range.slice(0, colon)), splitReference(range.slice(colon + 1))];
    sheet.merge([index(first.row), index(last.row)], [first.column, last.column]);
  }
  for (const name of ["oddHeader", "oddFooter"])
    sheet.annotatePage(unescaped(element(element(root, "headerFooter"), name)?.text));
}

/** The text boxes of a drawing, or the comments of a sheet. */
function addAnnotations(node: XmlElement, sheet: SheetBuilder): void {
  const plain = (item: Node) => textRuns(item).reduce((all, { text }) => all + text, "");
  if (node.name === "comment") sheet.annotate(plain(element(node, "text")));
  else if (node.name === "txBody") sheet.annotate(elements(node, "p").map(plain).join(" "));
  else for (const child of node.children) addAnnotations(child, sheet);
}

/** Without the phonetic runs, which are not displayed as part of the text. */
const textRuns = (item: Node): TextRun[] => [
  { text: unescaped(element(item, "t")?.text) },
  ...elements(item, "r").map((run) => {
    const font = element(run, "rPr");
    return { text: unescaped(element(run, "t")?.text), ...(font && { isStruck: hasStrike(font) }) };
  }),
];

/** Decodes _xHHHH_, which stands for a UTF-16 code unit that XML cannot contain. */
const unescaped = (text = ""): string =>
  text
    .replaceAll(/_x([\dA-Fa-f]{4})_/g, (_, digits) => String.fromCharCode(Number.parseInt(digits, 16)))
    .replaceAll(/\p{Cs}/gu, "\ufffd");

function hasStrike(font: XmlElement): boolean {
  const strike = element(font, "strike");
  return strike !== undefined && (!attribute(strike, "val") || isFlagSet(strike, "val"));
}

/** The column from 0, and the digits of the row, of a reference such as B7. */
function splitReference(reference: string): { column: number; row: string } {
  const [letters] = /^[A-Z]{1,3}(?![A-Z])/.exec(reference) ?? [];
  if (!letters) throw new Refusal("workbook");
  const column = [...letters].reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0) - 1;
  return { column, row: reference.slice(letters.length) };
}

function index(digits: string): number {
  if (!/^\d+$/.test(digits) || Number(digits) >= 2 ** 32) throw new Refusal("workbook");
  return Number(digits);
}

function indexAttribute(node: XmlElement, name: string, absent = 0): number {
  const value = attribute(node, name);
  return value ? index(value) : absent;
}

const isFlagSet = (node: Node, name: string): boolean => ["1", "true"].includes(attribute(node, name));

/** NaN unless the whole text is a number within the range of a double. */
function parseDouble(text: string): number {
  const value = /^-?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(text) ? Number(text) : Number.NaN;
  return Number.isFinite(value) && (value !== 0 || !/^[-0.]*[1-9]/.test(text)) ? value : Number.NaN;
}
