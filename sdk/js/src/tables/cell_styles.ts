// The fonts and number formats of a workbook, applied to cell values.
import { FormatCode } from "./number_format.ts";
import { checkLimit } from "./refusal.ts";
import { type Cell, numberCell, textCell } from "./table.ts";
import { findWord } from "./vocabulary.ts";

export interface TextRun {
  readonly text: string;
  /** Absent for a run in the cell's font. */
  readonly isStruck?: boolean;
}

interface Style {
  readonly format: FormatCode;
  readonly isStruck: boolean;
}

/** Styles are numbered in the order in which they are added. An unknown number stands for the default. */
export class CellStyles {
  readonly #formats = new Map<number, FormatCode>();
  readonly #builtIn = new Map<string, FormatCode>();
  readonly #styles: Style[] = [];

  /** Formats are defined before the styles that use them. */
  defineFormat(id: number, code: string): void {
    checkLimit("format_bytes", new TextEncoder().encode(code).length);
    checkLimit("formats", this.#formats.set(id, new FormatCode(code)).size);
  }

  addStyle(formatId: number, isStruck: boolean): void {
    this.#styles.push({ format: this.#format(formatId), isStruck });
  }

  number(value: number, style: number): Cell {
    const { format, isStruck } = this.#style(style);
    const cell = numberCell(value);
    return styled(
      cell,
      cell.isNumber ? format.forNumber(cell.text === "0" ? 0 : value) : undefined,
      isStruck,
    );
  }

  text(runs: readonly TextRun[], style: number, row: number): Cell {
    const { format, isStruck } = this.#style(style);
    const cell = textCell(runs.map(({ text }) => text).join(""), row);
    const hasStruckRun = runs.some((run) => (run.isStruck ?? isStruck) && /[^ \t\r\n]/.test(run.text));
    return styled(cell, format.forText, hasStruckRun);
  }

  #style(style: number): Style {
    return this.#styles[style] ?? { format: this.#format(0), isStruck: false };
  }

  #format(id: number): FormatCode {
    const defined = this.#formats.get(id);
    if (defined) return defined;
    const code = findWord("built_in_formats", String(id)).meaning;
    const format = this.#builtIn.get(code) ?? new FormatCode(code);
    this.#builtIn.set(code, format);
    return format;
  }
}

const styled = (cell: Cell, format: Cell["format"], isStruck: boolean): Cell => ({
  ...cell,
  ...(format && { format }),
  ...(isStruck && { isStruck }),
});
