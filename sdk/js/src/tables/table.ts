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
  /** A percent sign is displayed. Any factor of 100 is part of `scale`. */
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
  /** The original text, if it has line breaks or irregular spaces. */
  readonly lines?: string;
  /** Absent if General, and for text that is displayed as it is. */
  readonly format?: NumberFormat;
  /** Some or all of the text is struck through. */
  readonly isStruck?: boolean;
  /** An error value such as #REF!, also in CSV. A formula without a stored result has the text #N/A. */
  readonly isError?: boolean;
  /** Written as '007 or ="007". */
  readonly wasGuarded?: boolean;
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
  /** The texts of page headers and footers, text boxes and comments. */
  readonly annotations?: readonly string[];
  /** Set by `readTables` for a text file. */
  readonly encoding?: string;
}

export const emptyCell: Cell = { text: "" };
export const cellAt = (row: Row | undefined, index: number): Cell => row?.cells[index] ?? emptyCell;

/** Enforces the size limits over all sheets of a file. */
export class TableBudget {
  #cells = 0;
  #characters = 0;

  spend(cells: number, characters: number): void {
    this.#cells += cells;
    this.#characters += characters;
    checkLimit("cells", this.#cells);
    // Every cell of a workbook can refer to the same long shared string.
    checkLimit("unpacked_bytes", this.#characters);
  }
}

export function textCell(original: string, row: number): Cell {
  if (original.length * 3 > limits.cell_bytes)
    checkLimit("cell_bytes", new TextEncoder().encode(original).length, { row });
  const trimmed = singleSpaced(original);
  const guarded = captures("guarded", trimmed);
  const text = guarded.length > 0 ? singleSpaced(guarded.join("")) : trimmed;
  const hasLines =
    guarded.length === 0 && text !== "" && (/[\r\n]/.test(original) || !original.includes(text));
  return {
    text,
    ...(guarded.length > 0 && { wasGuarded: true }),
    ...(hasLines && { lines: unixLines(original) }),
    ...(matches("error_value", text) && { isError: true }),
  };
}

/**
 * A plain decimal of at most 15 significant digits, without the binary residue of sums. From 10^15, it has an exponent.
 * NaN and infinity give an error value.
 */
export function numberCell(value: number): Cell {
  if (!Number.isFinite(value)) return textCell("#NUM!", 0);
  const magnitude = withoutResidue(Math.abs(value));
  if (magnitude === 0) return { text: "0", isNumber: true };
  const { digits, exponent } = fifteenDigits(magnitude);
  const wholeDigits = exponent < 0 || exponent >= 15 ? 1 : exponent + 1;
  const padded = "0".repeat(Math.max(0, -exponent)) + digits.padEnd(wholeDigits, "0");
  const plain = [padded.slice(0, wholeDigits), padded.slice(wholeDigits)].filter(Boolean).join(".");
  return { text: `${value < 0 ? "-" : ""}${plain}${exponent >= 15 ? `e+${exponent}` : ""}`, isNumber: true };
}

/** The 15 digits that a spreadsheet displays, without trailing zeros, and the exponent of the first. */
function fifteenDigits(value: number): { digits: string; exponent: number } {
  const [significand = "", exponent] = value.toExponential(14).split("e");
  return { digits: significand.replace(".", "").replace(/0+$/, ""), exponent: Number(exponent) };
}

/**
 * 1000000.1 - 1000000 is 0.0999999999767169. Unlike a typed price, such a result has many digits, and lies very close to
 * an amount. If that amount is 0, the result is a small multiple of a power of two, and therefore fits a float.
 */
function withoutResidue(value: number): number {
  if (value >= 1e9 || fifteenDigits(value).digits.length < 12) return value;
  const amount = Math.round(value * 1000) / 1000;
  const residue = Math.abs(value - amount);
  const isResidue =
    amount > 0 ? residue < amount * 1e-5 : Math.abs(Math.fround(value) - value) < value * 1e-14;
  return isResidue && residue < 5e-7 ? amount : value;
}

/** For a code or a reference: the text, with the leading zeros that a number's format displays. */
export const paddedText = ({ text, format }: Cell): string =>
  /^\d+$/.test(text) ? text.padStart(format?.width ?? 0, "0") : text;

/**
 * Whether a spreadsheet may have rounded a long code to 15 digits: 1.23457E+17, or more than 15 digits of which only
 * zeros follow the 15th.
 */
export const mayHaveLostDigits = ({ text }: Cell): boolean => matches("lost_digits", text);

export const unixLines = (text: string): string => text.replaceAll(/\r\n?/g, "\n");
