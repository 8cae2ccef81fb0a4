// Reads a column of amounts, prices or counts in the unit that the sheet states for it. The unit may be in a title, a
// footnote, the heading, another cell of the row, the cell itself or its number format.
import { type AmountParser, shiftedDecimal } from "./cell_amount.ts";
import { ignores, meaningOf, type TableOptions } from "./options.ts";
import { excerpt, type Location, Refusal } from "./refusal.ts";
import { headingAt, isMerged, type Sheet } from "./sheet.ts";
import { headingUnits, type SheetUnit, type StatedUnit } from "./stated_units.ts";
import { type Cell, cellAt, type NumberFormat, type Row } from "./table.ts";
import { hintsAtUnit, isNoUnit, noUnit, parseUnit, type Unit } from "./unit.ts";
import {
  captures,
  currencyNamed,
  denotesCurrency,
  findWord,
  matches,
  normalized,
  wordKey,
} from "./vocabulary.ts";

export type FigureKind = "amount" | "price" | "count";

export interface Figure {
  /** Without its unit. */
  readonly number: Cell;
  /** Multiplies it to give the main currency unit for one `measure`. */
  readonly exponent: number;
  /** What a price is for, or what a count counts; empty if not stated. */
  readonly measure: string;
  /** As the sheet states it. */
  readonly measureText: string;
  readonly currencies: readonly SheetUnit[];
}

const unitBytesMax = 60;
const encoder = new TextEncoder();

function splitCell(cell: Cell): [Cell, ...StatedUnit[]] {
  const [number = "", text = ""] = cell.isNumber ? [] : captures("figure_with_unit", normalized(cell.text));
  const unit = text ? parseUnit(text) : undefined;
  if (!unit || isNoUnit(unit)) return [cell];
  // "500 USD" is complete, and must not be multiplied.
  return [{ text: number }, { text, unit: unit.currency ? { ...unit, exponent: unit.exponent ?? 0 } : unit }];
}

/** "1.5" for "1.5万元", and any other cell unchanged. */
export const withoutUnit = (cell: Cell): Cell => splitCell(cell)[0];

/** A format such as 0.00 "DR" only repeats the sign. */
const formatUnits = ({ text, format }: Cell): StatedUnit[] =>
  !format?.unit || findWord("directions", format.unit).meaning === (text.startsWith("-") ? "debit" : "credit")
    ? []
    : [{ text: format.unit, unit: parseUnit(format.unit) }];

/** Many formats show a negative amount in red instead of with its sign. */
const misleads = (
  { text }: Cell,
  { isPercent, isDate, hidesValue, scale }: NumberFormat,
  exponent: number,
): boolean =>
  isPercent || isDate || (hidesValue && !text.startsWith("-")) || (scale !== 0 && scale !== -exponent);

/** The code of the currency that a figure's units name; empty if there is none. */
export const figureCurrency = ({ currencies }: Figure): string =>
  currencies.map(({ unit, isMention }) => (isMention ? "" : currencyNamed(unit.currency))).find(Boolean) ??
  "";

/** A count in plain digits, if it is scaled; otherwise as written. Undefined if it cannot be scaled. */
export function countText({ number: { text }, exponent }: Figure): string | undefined {
  if (exponent === 0) return text;
  const form = normalized(text);
  return matches("plain_decimal", form) ? shiftedDecimal(form.replaceAll(",", ""), exponent) : undefined;
}

/** Its methods throw a `Refusal`. */
export class FigureColumn {
  readonly #sheet: Sheet;
  readonly #column: number;
  readonly #heading: string;
  readonly #kind: FigureKind;
  readonly #options: TableOptions;
  /** Of the whole column. */
  readonly #units: readonly StatedUnit[];
  /** True if the heading says that the unit is the price's. */
  readonly #unitColumns = new Map<number, boolean>();

  /** `units` are the `sheetUnits`. For `isStrict`, see `headingUnits`. */
  constructor(
    sheet: Sheet,
    column: number,
    kind: FigureKind,
    units: readonly SheetUnit[],
    options: TableOptions,
    isStrict = true,
  ) {
    this.#sheet = sheet;
    this.#column = column;
    this.#heading = headingAt(sheet.headings, column);
    this.#kind = kind;
    this.#options = options;
    // A statement may be arranged "by month".
    const applies = ({ unit }: SheetUnit): boolean =>
      !!unit.counted === (kind === "count") && !(kind === "amount" && isNoUnit({ ...unit, per: "" }));
    this.#units = [...units.filter(applies), ...headingUnits(sheet, column, isStrict)];
    for (const [at, { text }] of sheet.headings.cells.entries()) {
      const [bare] = captures("unit_heading", wordKey(text));
      if (bare !== undefined) this.#unitColumns.set(at, bare === "");
    }
  }

  /** Also reads the unit of each price from this column, whatever its heading. */
  addUnitColumn(column: number): void {
    this.#unitColumns.set(column, true);
  }

  /** Notes in the sheet's `reading` which units it has applied. */
  read(row: Row): Figure {
    const cell = cellAt(row, this.#column);
    if (this.#kind === "count") return this.readCell(cell, row.number, this.#countUnits(row));
    if (isMerged(this.#sheet, row, this.#column))
      throw new Refusal("merged_amount", { row: row.number, column: this.#heading }, excerpt(cell.text));
    return this.readCell(
      cell,
      row.number,
      row.cells.flatMap((_, at) => this.#unitBeside(row, at)),
    );
  }

  /** For a figure outside the column that has the column's unit, such as an opening balance. */
  readCell(cell: Cell, row: number, beside: readonly StatedUnit[] = []): Figure {
    const where = { row, column: this.#heading };
    if (cell.isStruck && this.#options.hidden_rows !== "read")
      throw new Refusal("struck", where, excerpt(cell.text));
    const [number, ...own] = splitCell(cell);
    const figure = { number, exponent: 0, measure: "", measureText: "", currencies: [] as SheetUnit[] };
    let scaledBy: string | undefined;
    let perExponent = 0;
    for (const [at, one] of [...this.#units, ...beside, ...own, ...formatUnits(cell)].entries()) {
      if (ignores(this.#options, one.text)) continue;
      const unit = this.#fitted(one, where);
      const conflict = (other: string) =>
        new Refusal("unit_conflict", where, excerpt(one.text), excerpt(other));
      if (unit.exponent !== undefined && !one.isMention) {
        // A cell may contain 1.5万 in a column of yuan.
        const refines = at >= this.#units.length && figure.exponent === 0;
        if (scaledBy && figure.exponent !== unit.exponent && !refines) throw conflict(scaledBy);
        scaledBy = one.text;
        figure.exponent = unit.exponent;
      }
      const measure = this.#kind === "count" ? unit.counted : unit.per;
      if (measure) {
        if (figure.measure && (figure.measure !== measure || perExponent !== unit.perExponent))
          throw conflict(figure.measureText);
        figure.measure = measure;
        figure.measureText = one.text;
        perExponent = unit.perExponent;
      }
      if (unit.currency) figure.currencies.push({ ...one, unit });
      if (unit.exponent || unit.per) this.#sheet.reading.add("unit", excerpt(one.text), this.#heading);
    }
    const { format } = cell;
    if (format && !ignores(this.#options, format.code)) {
      if (misleads(cell, format, figure.exponent))
        throw new Refusal("number_format", where, excerpt(format.code));
      figure.exponent += format.scale;
    }
    figure.exponent -= perExponent;
    return figure;
  }

  /** In minor units of the parser's currency. */
  amount({ number, exponent, currencies }: Figure, parser: AmountParser, where: Location): bigint {
    const { currency } = parser;
    for (const { text, unit } of currencies) {
      if (
        !denotesCurrency(unit.currency, currency) &&
        meaningOf(this.#options, "currencies", text) !== currency
      )
        throw new Refusal("unit_currency", where, excerpt(text), currency);
    }
    return parser.parse(number, where, exponent);
  }

  /** A bare "Unit" belongs to the count before it. */
  #countUnits(row: Row): StatedUnit[] {
    const { text } = cellAt(row, this.#column + 1);
    const unit = this.#unitColumns.get(this.#column + 1) === false ? parseUnit(text) : undefined;
    return unit?.counted ? [{ text, unit }] : [];
  }

  #unitBeside(row: Row, at: number): StatedUnit | [] {
    const { text } = cellAt(row, at);
    if (at === this.#column || !text || text.length > unitBytesMax) return [];
    const isPricingUnit = this.#unitColumns.get(at);
    if (isPricingUnit === undefined && (matches("figure_start", text) || !hintsAtUnit(normalized(text))))
      return [];
    if (encoder.encode(text).length > unitBytesMax) return [];
    const unit = parseUnit(text) ?? (isPricingUnit ? parseUnit(`/${text}`) : undefined);
    // Nothing says to which column this unit belongs.
    if (isPricingUnit === undefined) return unit && !unit.counted ? { text } : [];
    if (!unit) {
      // 单位 also means an organisation.
      const form = normalized(text);
      return hintsAtUnit(form) || matches(isPricingUnit ? "period" : "figure_start", form) ? { text } : [];
    }
    if (!unit.counted || isPricingUnit) return { text, unit };
    if (this.#kind !== "price") return [];
    // Under a bare "Unit", 万次 and 条 may belong to a quantity.
    if (unit.exponent !== undefined) return { text };
    return at - 1 !== this.#column && matches("figure", cellAt(row, at - 1).text) ? [] : { text, unit };
  }

  #fitted({ text, unit: stated }: StatedUnit, where: Location): Unit {
    const unknown = () => new Refusal("unit_unknown", where, excerpt(text));
    if (!stated) {
      const currency = meaningOf(this.#options, "currencies", text);
      if (currency) return { ...noUnit, currency };
      throw unknown();
    }
    const kind = this.#kind;
    let unit = stated;
    // "Price (千次)" is a price per 千次, and "Limit/万次" is a limit in 万次.
    if (kind === "price" && unit.counted && !unit.per)
      unit = { ...noUnit, per: unit.counted, perExponent: unit.exponent ?? 0 };
    if (kind === "count" && !unit.counted && unit.per && !matches("period", normalized(unit.per)))
      unit = { ...noUnit, currency: unit.currency, exponent: unit.perExponent, counted: unit.per };
    if (unit.per === "item" && unit.perExponent === 0) unit = { ...unit, per: "" };
    const fits =
      kind === "count"
        ? !unit.currency && ["", "month"].includes(unit.per)
        : !unit.counted && (kind === "price" || !unit.per);
    if (!fits) throw unknown();
    return unit;
  }
}
