// Rows and cells of a CSV file or a worksheet, before they are interpreted.
import { checkLimit, type Refusal } from "./refusal.ts";
import { captures, limits, matches, singleSpaced } from "./vocabulary.ts";

/** How a workbook displays one number: the section of its format code that applies to the value. */
export interface NumberFormat {
  /** The whole format code, for messages. */
  readonly code: string;
  /** The text around the digits, such as ¥, RMB or 万元; without signs, brackets and %. */
  readonly unit: string;
  /** Displayed = stored × 10^scale: 2 for `0%`, -3 for `#,##0,` and -4 for `0!.0,`. */
  readonly scale: number;
  /** Displayed decimal places; -1 for as many as the value has. */
  readonly decimals: number;
  /** Digits to which the whole part is padded with zeros, as by `000000`. */
  readonly width: number;
  /** `scale` includes it. */
  readonly isPercent: boolean;
  /** Or a time. */
  readonly isDate: boolean;
  /** The display contradicts the value: it has no digits (`;;;` or `"paid"`), or the opposite sign. Never set for zero. */
  readonly hidesValue: boolean;
}

export interface Cell {
  /** Without surrounding spaces and text guards; for a number, the stored value. */
  readonly text: string;
  /** A workbook's numeric cell, whose decimal mark is always ".". */
  readonly isNumber?: boolean;
  /** The original text, if it has line breaks. */
  readonly lines?: string;
  /** Absent for text, and for a number in the General format. */
  readonly format?: NumberFormat;
  /** Some or all of the text is struck through. */
  readonly isStruck?: boolean;
  /** An error value such as #REF!, also in CSV. A formula without a stored result has the text #N/A. */
  readonly isError?: boolean;
}

export interface Row {
  /** From 1, as a spreadsheet counts. */
  readonly number: number;
  readonly cells: readonly Cell[];
  /** By hand, by a filter, in a collapsed group, or with no height. */
  readonly isHidden?: boolean;
}

/** Inclusive. Rows count as `Row.number` does, and columns from 0. */
export interface CellRange {
  readonly firstRow: number;
  readonly lastRow: number;
  readonly firstColumn: number;
  readonly lastColumn: number;
}

export interface Table {
  /** Empty for CSV. */
  readonly sheet: string;
  /** In ascending order, without empty ones. */
  readonly rows: Row[];
  readonly has1904Dates?: boolean;
  /** Why parsing stopped early. It matters only if the separator turns out to be the right one. */
  readonly fault?: Refusal;
  readonly isHidden?: boolean;
  readonly hiddenColumns?: ReadonlySet<number>;
  /**
   * Merged ranges, sorted by their first cell, and disjoint. The other cells of a range are empty. A range whose first
   * cell is empty is omitted.
   */
  readonly merges?: readonly CellRange[];
  /** Set by `readTables` for a text file. */
  readonly encoding?: string;
}

export const emptyCell: Cell = { text: "" };
export const cellAt = (row: Row | undefined, index: number): Cell => row?.cells[index] ?? emptyCell;

/** Enforces the size limits over all sheets of a file. */
export class TableBudget {
  #cells = 0;
  #characters = 0;

  /** Skips an empty row. */
  append(rows: Row[], row: Row): void {
    const characters = row.cells.reduce((sum, { text, lines = text }) => sum + lines.length, 0);
    this.#cells += row.cells.length;
    this.#characters += characters;
    checkLimit("cells", this.#cells);
    checkLimit("unpacked_bytes", this.#characters);
    if (characters > 0) checkLimit("rows", rows.push(row));
  }
}

export function textCell(text: string, row: number): Cell {
  if (text.length * 3 > limits.cell_bytes)
    checkLimit("cell_bytes", new TextEncoder().encode(text).length, { row });
  const trimmed = singleSpaced(text);
  const guarded = captures("guarded", trimmed);
  if (guarded.length > 0) return { text: guarded.join("").trim() };
  return trimmed && text.includes("\n") ? { text: trimmed, lines: text } : { text: trimmed };
}

/** Spreadsheets keep 15 digits, and their sums leave binary residue far below any minor unit. */
export function numberCell(value: number): Cell {
  const rounded = Number((Math.abs(value) < 1e9 ? Math.round(value * 1e6) / 1e6 : value).toPrecision(15));
  return { text: Math.abs(rounded) < 1e15 ? String(rounded) : rounded.toExponential(), isNumber: true };
}

/** For a code or a reference: the text, with the leading zeros that a number's format displays. */
export const paddedText = ({ text, format }: Cell): string =>
  /^\d+$/.test(text) ? text.padStart(format?.width ?? 0, "0") : text;

/**
 * Whether a spreadsheet may have rounded a long code to 15 digits: 1.23457E+17, or more than 15 digits of which only
 * zeros follow the 15th.
 */
export const mayHaveLostDigits = ({ text }: Cell): boolean => matches("lost_digits", text);
