// Rows and cells of a CSV file or a worksheet, before they are interpreted.
import { checkLimit, type Refusal } from "./refusal.ts";
import { captures, limits, singleSpaced } from "./vocabulary.ts";

export interface Cell {
  /** Without surrounding spaces and text guards. */
  readonly text: string;
  /** A workbook's numeric cell, whose decimal mark is always ".". */
  readonly isNumber?: boolean;
  /** The original text, if it has line breaks. */
  readonly lines?: string;
}

export interface Row {
  /** From 1, as a spreadsheet counts. */
  readonly number: number;
  readonly cells: readonly Cell[];
}

export interface Table {
  /** Empty for CSV. */
  readonly sheet: string;
  readonly rows: Row[];
  readonly has1904Dates?: boolean;
  /** Why parsing stopped early. It matters only if the separator turns out to be the right one. */
  readonly fault?: Refusal;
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
