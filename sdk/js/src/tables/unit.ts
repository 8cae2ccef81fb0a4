// Units such as 万元, USD '000, 元/千次, per 1,000 calls and 万次.
import { captures, currencyNamed, findWord, matches, normalized, wordKey } from "./vocabulary.ts";

/** `counted` and `per` are the vocabulary's "measures". */
export interface Unit {
  /** A code, or a symbol that several currencies share. */
  readonly currency: string;
  /** Of ten: 4 for 万元 and 0 for 元. CNY alone leaves it open. */
  readonly exponent: number | undefined;
  /** "call" for 万次. */
  readonly counted: string;
  /** "call" for 元/千次. */
  readonly per: string;
  readonly perExponent: number;
}

export const noUnit: Unit = { currency: "", exponent: undefined, counted: "", per: "", perExponent: 0 };

export const isSameUnit = (a: Unit, b: Unit): boolean =>
  (Object.keys(noUnit) as (keyof Unit)[]).every((field) => a[field] === b[field]);
export const isNoUnit = (unit: Unit): boolean => isSameUnit(unit, noUnit);

const wordLengthMax = 18;
const exponentMax = 12;

/** Reads "万元/千次" word by word, as the parts 万元 and 千次. */
class UnitParser {
  readonly #earlier: Unit[] = [];
  #part = { ...noUnit };
  #isValid = true;

  /** False for an unknown word, which leaves the state unchanged. */
  add(word: string): boolean {
    const measure = findWord("measures", word).meaning;
    if (measure === "per" && (this.#earlier.length === 0 || !isNoUnit(this.#part))) {
      this.#earlier.push(this.#part);
      this.#part = { ...noUnit };
    } else if (measure && measure !== "per" && measure !== "none") {
      this.#isValid &&= ["", measure].includes(this.#part.counted);
      this.#part.counted = measure;
    }
    if (measure) return true;
    const scale = findWord("scales", word).meaning;
    const [zeros] = captures(this.#earlier.length === 0 ? "thousands" : "power_of_ten", word);
    if (!scale && zeros === undefined) return this.#addCurrency(word);
    this.#scaleBy(Number(scale || zeros?.length));
    return true;
  }

  unit(): Unit | undefined {
    const [unit = noUnit, per, extra] = [...this.#earlier, this.#part];
    if (!this.#isValid || extra || (unit.currency && unit.counted)) return undefined;
    if (!per) return unit;
    const { currency, counted, exponent = 0 } = per;
    if (isNoUnit(per) || currency || exponent < 0) return undefined;
    return { ...unit, per: counted || "item", perExponent: exponent };
  }

  #scaleBy(exponent: number): void {
    this.#part.exponent = (this.#part.exponent ?? 0) + exponent;
    this.#isValid &&= Math.abs(this.#part.exponent) <= exponentMax;
  }

  #addCurrency(word: string): boolean {
    const isYuan = matches("yuan", word);
    const code = currencyNamed(word);
    if (!code && !isYuan && !matches("currency_symbol", word)) return false;
    if (isYuan) this.#scaleBy(0);
    const { currency } = this.#part;
    this.#isValid &&= !code || !currencyNamed(currency) || currency === code;
    this.#part.currency = code || currency || (isYuan ? "元" : word);
    return true;
  }
}

/** Undefined unless every word is understood. Words such as "Unit:" and "(required)" are understood, but add nothing. */
export function parseUnit(text: string): Unit | undefined {
  const key = wordKey(normalized(text).replaceAll("/", "PER")).replaceAll(/[,()[\]]/g, "");
  const parser = new UnitParser();
  for (let at = 0; at < key.length;) {
    // The longest word wins.
    let size = Math.min(key.length - at, wordLengthMax);
    while (size > 0 && !parser.add(key.slice(at, at + size))) --size;
    if (size === 0) return undefined;
    at += size;
  }
  return parser.unit();
}

export interface HeadingParts {
  readonly name: string;
  /** "USD" in "Amount (USD)" and "Amount in USD". */
  readonly note: string;
  /** As in "支出金额(-元)". */
  readonly isNegative: boolean;
}

/** The parts are normalized. */
export function splitHeading(heading: string): HeadingParts {
  const form = normalized(heading);
  // "金额/万元" has a separator where "单价/千次" has a unit.
  for (const pattern of ["heading_with_unit", "heading_with_per"] as const) {
    const [name, note = ""] = captures(pattern, form);
    if (name && !isNoUnit(parseUnit(note) ?? noUnit)) return { name, note, isNegative: false };
  }
  const [name = form, sign, note = ""] = captures("qualified_heading", form);
  return { name, note, isNegative: sign === "-" };
}

/** Whether a normalized text may state a scale or a pricing unit. */
export const hintsAtUnit = (text: string): boolean => matches("unit_hint", text);
