// Interprets a workbook's number format code (ECMA-376, part 1, 18.8.31) as far as it affects what a value means.
import { dayOf, isoDate } from "./days.ts";
import type { NumberFormat } from "./table.ts";
import { allMatches, captures, matches } from "./vocabulary.ts";

/** The part of a format code between semicolons. */
class Section {
  relation = "";
  bound = 0;
  hasDigits = false;
  hasText = false;
  hasColour = false;
  #scale = 0;
  #width = 0;
  #isPercent = false;
  #prefix = "";
  #infix = "";
  /** Since the last digit. */
  #literal = "";
  /** Since the last digit; each divides by 1,000. */
  #commas = 0;
  #decimals = 0;
  /** Literals between digits that read as a decimal point. */
  #marks: string[] = [];
  #digitsAfterMark = 0;
  #hasPoint = false;
  #hasAllDecimals = false;
  #hasDateLetter = false;

  read(token: string): void {
    const first = token.charAt(0);
    if (first === '"') this.#literal += token.replaceAll('"', "");
    else if (first === "\\" || first === "!") this.#literal += token.slice(1);
    else if (first === "[") this.#readBracket(token);
    else if ("0#?".includes(first)) this.#readDigit(first === "0");
    else if (matches("format_general", token)) {
      this.#readDigit(false);
      this.#hasAllDecimals = true;
    } else if (matches("format_ratio", token)) this.#hasAllDecimals = true;
    else if (first === ".") {
      this.#scale -= 3 * this.#commas;
      this.#commas = 0;
      this.#hasPoint = true;
    } else if (first === ",") this.#commas += Number(this.hasDigits);
    else if (first === "%") {
      this.#scale += 2;
      // 0.00,,"万"% with a line break before the % is a known way to scale by 10,000. The second line is not visible.
      this.#isPercent = !this.#literal.includes("\n");
    } else if (first === "@") this.hasText = true;
    else if (first !== "_" && first !== "*") {
      this.#hasDateLetter ||= matches("format_date", token);
      this.#literal += token;
    }
  }

  format(code: string): NumberFormat {
    const plain = { code, unit: "", scale: 0, decimals: -1, width: 0, isPercent: false, hidesValue: false };
    if (!this.hasDigits && !this.hasText) return { ...plain, isDate: this.#hasDateLetter };
    const literals = this.#prefix + this.#infix + this.#literal;
    // 0\.0000 shows 123456 as 12.3456, and 0"万"0000 as 12万3456. In 0\,000, the comma only groups digits.
    const isGrouping = this.#marks[0] === "," && this.#digitsAfterMark === 3;
    const shift = this.#marks.length === 1 && !isGrouping ? this.#digitsAfterMark : 0;
    return {
      ...plain,
      unit: allMatches("format_unit", literals).join(""),
      scale: this.#scale - 3 * this.#commas - shift,
      decimals: this.hasDigits && !this.#hasAllDecimals ? this.#decimals + shift : -1,
      width: shift > 0 ? 0 : this.#width,
      isPercent: this.#isPercent || literals.includes("%"),
      isDate: false,
    };
  }

  get hasMinus(): boolean {
    return matches("format_minus", `${this.#prefix}#${this.#literal}`);
  }

  #readBracket(token: string): void {
    const [relation, bound] = captures("format_condition", token);
    if (relation) [this.relation, this.bound] = [relation, Number(bound)];
    else if (token.startsWith("[$")) this.#literal += token.slice(2, token.search(/[-\]]/));
    else if (matches("format_date", token)) this.#hasDateLetter = true;
    else if (!token.includes("Num")) this.hasColour = true;
  }

  #readDigit(isZero: boolean): void {
    const before = this.#literal;
    const isPunctuation = before === "." || before === ",";
    if (!this.hasDigits) this.#prefix = before;
    else if (isPunctuation || matches("format_unit", before)) {
      this.#marks.push(before);
      this.#digitsAfterMark = 0;
      if (!isPunctuation) this.#infix += before;
    }
    this.hasDigits = true;
    this.#literal = "";
    this.#commas = 0;
    if (this.#hasPoint) this.#decimals += 1;
    else this.#digitsAfterMark += 1;
    if (!this.#hasPoint && (isZero || this.#width > 0)) this.#width += 1;
  }
}

interface Case {
  /** Of the value to `bound`: any of <, = and >. */
  readonly relation: string;
  readonly bound: number;
  readonly positive: NumberFormat;
  readonly negative: NumberFormat;
  readonly zero: NumberFormat;
}

const sectionsMax = 4;

export class FormatCode {
  readonly forText: NumberFormat | undefined;
  readonly #cases: Case[] = [];

  constructor(code: string) {
    if (!code || matches("format_general", code)) return;
    const first = new Section();
    const sections = [first];
    for (const token of allMatches("format_token", code)) {
      if (token !== ";") sections.at(-1)?.read(token);
      else if (sections.length < sectionsMax) sections.push(new Section());
    }
    const last = sections.at(-1) ?? first;
    if (last.hasText || sections.length === sectionsMax) {
      const format = { ...last.format(code), hidesValue: !last.hasText && !last.hasDigits };
      if (format.hidesValue || format.unit) this.forText = format;
      sections.pop();
    }

    // Without conditions, the sections are for positive numbers, negative numbers and zero.
    const defaults = [
      sections.length > 1 && (sections.length === 2 ? ">=" : ">"),
      (sections.length === 3 || !first.relation) && "<",
    ];
    this.#cases = sections.map((section, at) => {
      const { bound, hasDigits, hasMinus, hasColour } = section;
      const relation = section.relation || defaults[at] || "<=>";
      const zero = section.format(code);
      // A section that is only for negative numbers gets no minus sign unless it has its own.
      const dropsMinus = !relation.includes(">") && (bound < 0 || (bound === 0 && relation === "<"));
      const isUnmarked = dropsMinus && !hasMinus && !hasColour && zero.unit === first.format(code).unit;
      const isBlank = !hasDigits && !zero.isDate;
      const positive = { ...zero, hidesValue: isBlank || (hasDigits && hasMinus) };
      return { relation, bound, positive, negative: { ...zero, hidesValue: isBlank || isUnmarked }, zero };
    });
  }

  forNumber(value: number): NumberFormat | undefined {
    const found = this.#cases.find(({ relation, bound }) =>
      relation.includes(value < bound ? "<" : value > bound ? ">" : "="),
    );
    return value > 0 ? found?.positive : value < 0 ? found?.negative : found?.zero;
  }
}

/**
 * For a number with a date format: 1951-01-01, a time of day such as 08:30:00, or a duration such as 36:00:00. Empty if
 * the number is outside the calendar.
 */
export function dateText(text: string, { code }: NumberFormat, has1904Dates = false): string {
  // [ stands for elapsed time, as in [h]:mm.
  const letters = allMatches("format_token", code)
    .filter((token) => matches("format_date", token))
    .map((token) => token.charAt(0).toLowerCase());
  const shows = (any: string) => letters.some((letter) => any.includes(letter));
  const serial = Number(text);
  const whole = Math.floor(serial);
  // Excel counts 29 February 1900 as day 60, and has no day 0. LibreOffice saves earlier dates as negative numbers.
  const precedesLeapDay = serial >= 0 && serial < 60;
  const hasDay = has1904Dates || whole !== 0;
  const day = whole + dayOf(has1904Dates ? "1904-01-01" : precedesLeapDay ? "1899-12-31" : "1899-12-30");
  if (!(day >= dayOf("0001-01-01") && day <= dayOf("9999-12-31"))) return "";
  // A recent timestamp keeps its date even if the format shows only the time.
  const isDate = !shows("hs") || shows("yd") || matches("date_serial", text);
  if (!shows("[") && isDate && hasDay) return isoDate(day);
  if (!shows("[hs")) return "";
  const seconds = Math.round(Math.abs(serial) * 86_400) % (shows("[") ? Infinity : 86_400);
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  return (serial < 0 ? "-" : "") + parts.map((part) => String(Math.floor(part)).padStart(2, "0")).join(":");
}
