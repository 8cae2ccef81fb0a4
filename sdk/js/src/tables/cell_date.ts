// Dates as banks write them. A date is taken as written, except that a UTC timestamp is converted to UTC+8.
import { type Day, type DayRange, dayOf, isoDate } from "./days.ts";
import { excerpt, type Location, type Problem, Refusal } from "./refusal.ts";
import type { Cell } from "./table.ts";
import { captures, findWord, matches, normalized } from "./vocabulary.ts";

/** Whether the cell has the shape of a date, valid or not. */
export function looksLikeDate(cell: Cell): boolean {
  const { date } = splitTime(cell);
  return isSerial(cell) || unambiguousFields(date).length > 0 || matches("date_numeric", date);
}

export class DateParser {
  readonly #givenOrder: string | undefined;
  readonly #evidentOrder: string | undefined;
  readonly #epoch: Day;

  /** Without `order`, it is inferred from the cells. */
  constructor(order?: string, cells: readonly Cell[] = [], has1904Dates = false) {
    const [evident, rival] = new Set(cells.flatMap(evidentOrder));
    this.#givenOrder = order;
    this.#evidentOrder = rival ? undefined : evident;
    this.#epoch = dayOf(has1904Dates ? "1904-01-01" : "1899-12-30");
  }

  parse(cell: Cell, where: Location): Day {
    const { minute = 0, isUtc } = splitTime(cell);
    return this.#writtenDay(cell, where) + (isUtc && minute >= 16 * 60 ? 1 : 0);
  }

  /** A period that ends at 00:00 does not include that day. */
  parsePeriod(from: Cell, to: Cell, where: Location): DayRange {
    const first = this.parse(from, where);
    return {
      first,
      last: Math.max(first, this.#writtenDay(to, where) - (splitTime(to).minute === 0 ? 1 : 0)),
    };
  }

  #writtenDay(cell: Cell, where: Location): Day {
    const refusal = (problem: Problem): Refusal =>
      new Refusal(where.isEntry ? "camt_value" : problem, where, excerpt(cell.text));
    if (isSerial(cell)) return this.#epoch + Math.floor(Number(cell.text));
    const { date } = splitTime(cell);
    let fields = unambiguousFields(date);
    const [first, , second, third] = captures("date_numeric", date);
    if (third) {
      const evident = Number(first) === Number(second) ? "dmy" : this.#evidentOrder;
      const order = this.#givenOrder || (third.length === 4 && evident);
      if (!order) throw refusal("date_order");
      fields = ["y", "m", "d"].map((field) => [first, second, third][order.indexOf(field)] ?? "");
    }
    const [year = "", month = "", dayOfMonth = ""] = fields;
    const iso = `${year.length === 2 ? "20" : ""}${year}-${month.padStart(2, "0")}-${dayOfMonth.padStart(2, "0")}`;
    const day = dayOf(iso);
    if (!(day >= 0) || iso >= "3" || isoDate(day) !== iso) throw refusal("date");
    return day;
  }
}

const isSerial = (cell: Cell): boolean => cell.isNumber === true && matches("date_serial", cell.text);

function splitTime(cell: Cell): { date: string; minute?: number; isUtc?: boolean } {
  const text = normalized(cell.text);
  const [date, hours, minutes, half, utc] = captures("date_time", text);
  if (!date || Number(hours) > 24) return { date: text };
  const hour = half ? (Number(hours) % 12) + (half === "PM" ? 12 : 0) : Number(hours);
  return { date, minute: hour * 60 + Number(minutes), isUtc: utc !== "" };
}

const orderOfPattern = [
  ["date_year_first", "ymd"],
  ["date_compact", "ymd"],
  ["date_day_name", "dmy"],
  ["date_name_day", "mdy"],
] as const;

/** Year, month and day of the forms whose order is certain; empty for any other text. */
function unambiguousFields(date: string): string[] {
  for (const [pattern, order] of orderOfPattern) {
    const parts = captures(pattern, date);
    const [year, month, day] = ["y", "m", "d"].map((field) => parts[order.indexOf(field)]);
    if (year && month && day) return [year, order === "ymd" ? month : findWord("months", month).meaning, day];
  }
  return [];
}

function evidentOrder(cell: Cell): string[] {
  const [first, separator, second, year] = captures("date_numeric", splitTime(cell).date);
  if (year?.length !== 4) return [];
  if (Number(second) > 12) return ["mdy"];
  return Number(first) > 12 || separator === "." ? ["dmy"] : [];
}
