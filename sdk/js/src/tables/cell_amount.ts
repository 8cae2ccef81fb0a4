// Amounts as banks write them: 1,234.50, 1.234,50, (5.00), 5.00-, ¥5, 5.00 DR. Any other character is refused.
import { currencyDecimals } from "../generated/values.ts";
import { checkLimit, excerpt, type Location, type Problem, Refusal } from "./refusal.ts";
import type { Cell } from "./table.ts";
import { captures, denotesCurrency, matches, normalized } from "./vocabulary.ts";

export class AmountParser {
  readonly currency: string;
  readonly #marks: readonly string[];

  /** Without `decimalMark`, it is inferred from the cells. */
  constructor(currency: string, decimalMark: string | undefined, cells: readonly Cell[] = []) {
    this.currency = currency;
    this.#marks = decimalMark ? [decimalMark] : [...new Set(cells.flatMap(evidentMark))];
  }

  /** Returns minor units, times 10^`exponent`. */
  parse(cell: Cell, where: Location, exponent = 0): bigint {
    const refusal = (problem: Problem): Refusal =>
      new Refusal(where.isEntry ? "camt_value" : problem, where, excerpt(cell.text));
    const [prefix = "", number, suffix = ""] = captures("amount", normalized(cell.text));
    const sign = this.#signOf(prefix, suffix);
    if (!number || !sign) throw refusal("amount");
    // Chinese has no decimal comma.
    const hasPoint = this.#marks.length === 0 && matches("chinese", where.column ?? "");
    const [mark, rival] = cell.isNumber || hasPoint || !/[.,]/.test(number) ? ["."] : this.#marks;
    if (!mark || rival) throw refusal("decimal_mark");
    const [whole = "", fraction = "", extra] = number.split(mark);
    if (!matches("grouped_digits", whole) || /\D/.test(fraction) || extra !== undefined)
      throw refusal("amount");
    const decimals = currencyDecimals[this.currency];
    if (decimals === undefined) throw new Refusal("currency", {}, excerpt(this.currency));
    const scaled = shiftedDecimal(`${whole.replaceAll(/\D/g, "")}.${fraction}`, decimals + exponent);
    if (scaled.includes(".")) throw refusal("decimals");
    checkLimit("amount_digits", scaled.length, where);
    return sign * BigInt(scaled);
  }

  /** 0 if the text around the digits is not understood. */
  #signOf(prefix: string, suffix: string): bigint {
    const parts = captures("amount_affixes", `${prefix}#${suffix}`.replaceAll(" ", ""));
    const currencies = [...parts.splice(8, 1), ...parts.splice(3, 1)];
    if (parts.length === 0 || currencies.some((text) => text && !denotesCurrency(text, this.currency)))
      return 0n;
    const signs = parts.join("");
    if (["", "+", "CR"].includes(signs)) return 1n;
    return ["-", "()", "DR"].includes(signs) ? -1n : 0n;
  }
}

/** Multiplies a decimal such as -0.025 by 10^`exponent`, exactly. The result has no needless zeros. */
export function shiftedDecimal(decimal: string, exponent: number): string {
  if (decimal.startsWith("-")) return `-${shiftedDecimal(decimal.slice(1), exponent)}`;
  const [whole = "", fraction = ""] = decimal.split(".");
  const zeros = "0".repeat(Math.abs(exponent) + 1);
  const digits = zeros + whole + fraction + zeros;
  const point = zeros.length + whole.length + exponent;
  const rest = digits.slice(point).replace(/0+$/, "");
  return digits.slice(0, point).replace(/^0+(?=\d)/, "") + (rest && `.${rest}`);
}

function evidentMark(cell: Cell): string[] {
  const [, number = ""] = captures("amount", normalized(cell.text));
  const last = Math.max(number.lastIndexOf("."), number.lastIndexOf(","));
  const mark = number[last];
  if (cell.isNumber || !mark) return [];
  const isGrouped = matches("grouped_digits", number);
  if (number.indexOf(mark) !== last) return isGrouped ? [mark === "." ? "," : "."] : [];
  return !isGrouped || number.search(/\D/) !== last ? [mark] : [];
}

/** "1000" for "1,000.00". Any text other than a plain decimal is unchanged. */
export const comparableText = (text: string): string =>
  matches("plain_decimal", text) ? shiftedDecimal(text.replaceAll(",", ""), 0) : text;
