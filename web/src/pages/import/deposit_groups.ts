// Finds the unread columns that divide deposits into a few groups, and applies the saved answers about them. No word
// list knows every bank's way to mark a failed transfer.
import {
  cellAt,
  checkLimit,
  excerpt,
  headingAt,
  headingRole,
  ignores,
  type Layout,
  limits,
  matches,
  meaningOf,
  normalized,
  plainAmount,
  type Row,
  type Sheet,
  type SkipReason,
  wordKey,
} from "circula/internal";
import { Refusal, type TableOptions } from "circula/tables";
import { type BankLayout, closestLayout, type LayoutQuestion, type LayoutReview } from "./bank_layouts.ts";
import { bookingRoles, isUnknownStatus, type Transfer } from "./deposit_selection.ts";

interface UnreadColumn {
  readonly index: number;
  readonly heading: string;
  readonly isStatus: boolean;
  readonly isType: boolean;
  /** The status column itself, of which only the unknown terms need an answer. */
  readonly isRead?: boolean;
  readonly answers: ReadonlyMap<string, boolean> | undefined;
}

interface Group {
  readonly value: string;
  readonly example: string;
  rows: number;
  /** By currency. */
  readonly amounts: Map<string, bigint>;
  hasValidRow: boolean;
}

/** All dates, amounts and long numbers are one value, because only their presence can classify a row. */
const particular = "#";
/** In a longer file, a column whose values all differ has remarks. */
const fewRows = 3;

function valueIn({ index, isStatus, isType, isRead }: UnreadColumn, row: Row, options: TableOptions): string {
  const { text } = cellAt(row, index);
  if (isRead) return isUnknownStatus(text, options) ? text : "";
  return !isStatus && !isType && matches("particular", normalized(text)) ? particular : text;
}

function subtotal({ value, example, rows, amounts }: Group): string {
  const sums = [...amounts.keys()]
    .sort()
    .map((code) => `${plainAmount(amounts.get(code) ?? 0n, code)} ${code}`);
  return `${excerpt(example)}${value === example ? "" : "…"} ×${rows} = ${sums.join(" + ")}`;
}

const subtotals = (groups: readonly Group[]) =>
  groups.slice(0, limits.groups).map(subtotal).join("; ") + (groups.length > limits.groups ? "; …" : "");

export class DepositGroups {
  readonly #sheet: Sheet;
  readonly #options: TableOptions;
  readonly #layout: BankLayout;
  readonly #columns: UnreadColumn[] = [];

  /** Adds to `layout` the columns whose values a person has judged, which exempts them from the word lists. */
  constructor(sheet: Sheet, layout: Layout, options: TableOptions, saved: readonly BankLayout[]) {
    const headings = sheet.headings.cells.map((_, at) => headingAt(sheet.headings, at));
    const found = closestLayout(saved, headings);
    this.#sheet = sheet;
    this.#options = options;
    this.#layout = { headings, answers: found?.answers ?? new Map() };
    const lacksDirection = !layout.has("direction") && !layout.has("debit");
    const used = Array.from(layout.columns.values(), ({ index }) => index);
    for (const [index, heading] of headings.entries()) {
      const [role, key, answers] = [headingRole(heading), wordKey(heading), found?.answers.get(heading)];
      // A second status column can contradict the first.
      const isRival = role !== "debit" && bookingRoles.some((one) => one === role) && layout.has(role);
      if (ignores(options, heading) || answers?.size === 0) continue;
      if (layout.columns.get("status")?.index === index)
        this.#columns.push({ index, heading, isStatus: true, isType: false, isRead: true, answers });
      if (used.includes(index) || (role && !isRival)) continue;
      const isStatus = role
        ? role === "status"
        : matches("status_heading", key) || matches("result_heading", key);
      const isType = role ? role !== "status" : lacksDirection && matches("transfer_type_heading", key);
      this.#columns.push({ index, heading, isStatus, isType, answers });
      if (answers && !answers.has(particular)) layout.columns.set(String(index), { index, heading });
    }
  }

  excludes(row: Row): boolean {
    return this.#columns.some((column) => column.answers?.get(valueIn(column, row, this.#options)) === false);
  }

  /** Whether each of the row's statuses is empty, or known to mean success. `review` asks only about deposits. */
  confirms(row: Row): boolean {
    return this.#columns.every((column) => {
      const value = valueIn(column, row, this.#options);
      const isSuccess =
        matches("placeholder", normalized(value)) ||
        meaningOf(this.#options, "statuses", value) === "booked" ||
        (!column.isRead && matches("harmless_status", normalized(value)));
      return !column.isStatus || (column.answers?.get(value) ?? isSuccess);
    });
  }

  /**
   * Notes the subtotals in `sheet.reading`. `faulty` are the rows that have a problem. If nobody can be asked, throws a
   * `Refusal` instead of returning a question.
   */
  review(transfers: readonly Transfer[], faulty: ReadonlySet<number>, canAsk: boolean): LayoutReview {
    const { reading } = this.#sheet;
    let question: LayoutQuestion | undefined;
    for (const column of this.#columns) {
      const { heading, answers } = column;
      const groups = (reason?: SkipReason) =>
        groupsOf(
          column,
          transfers.filter(({ row }) => reading.reasons.get(row.number) === reason),
          faulty,
          this.#options,
        );
      const excluded = groups("excluded").filter(({ value }) => answers?.get(value) === false);
      if (excluded.length > 0) reading.add("excluded", subtotals(excluded), heading);

      const all = groups();
      const isDivided = all.length > 1 && divides(column, all);
      const isOpen = answers !== undefined || this.#mayBeStatus(column, all, isDivided);
      const open = all.filter(({ value }) => !answers?.has(value) && (value || !column.isRead));
      if (open.length === 0 || !(isOpen || (isDivided && !column.isRead))) continue;
      if (isOpen && !canAsk) throw new Refusal("new_value", {}, excerpt(heading), subtotals(open));
      reading.add("unknown_terms", subtotals(open), heading);
      if (isOpen)
        question ??= { heading, groups: open.map((one) => ({ value: one.value, subtotal: subtotal(one) })) };
    }
    return { layout: this.#layout, ...(question && { question }) };
  }

  /** A column that only divides the rows, such as the payer's bank, is harmless unless it has statuses or bare codes. */
  #mayBeStatus(
    { heading, isStatus, isType, isRead }: UnreadColumn,
    groups: readonly Group[],
    isDivided: boolean,
  ): boolean {
    const is = (pattern: Parameters<typeof matches>[0]) => (value: string) =>
      matches(pattern, normalized(value));
    const values = groups.flatMap(({ value, hasValidRow }) =>
      hasValidRow && !is("placeholder")(value) ? value : [],
    );
    const isBooked = (value: string) => meaningOf(this.#options, "statuses", value) === "booked";
    if (isRead || values.length === 0) return values.length > 0;
    if (isStatus) return !values.every((value) => isBooked(value) || is("harmless_status")(value));
    if (!isDivided) return false;
    if (isType) return values.some(is("outgoing_type"));
    return (
      values.some(isBooked) ||
      (values.every(is("short_code")) && !matches("harmless_heading", wordKey(heading)))
    );
  }
}

function divides({ isStatus, isType }: UnreadColumn, groups: readonly Group[]): boolean {
  const rows = groups.reduce((sum, one) => sum + one.rows, 0);
  return isStatus || isType || (groups.length <= limits.groups && (groups.length < rows || rows <= fewRows));
}

/** In the order of their first rows. */
function groupsOf(
  column: UnreadColumn,
  transfers: readonly Transfer[],
  faulty: ReadonlySet<number>,
  options: TableOptions,
): Group[] {
  const groups = new Map<string, Group>();
  for (const { row, amount, currency } of transfers) {
    const [value, example] = [valueIn(column, row, options), cellAt(row, column.index).text];
    const group: Group = groups.get(value) ?? {
      value,
      example,
      rows: 0,
      amounts: new Map(),
      hasValidRow: false,
    };
    const sum = (group.amounts.get(currency) ?? 0n) + amount;
    checkLimit("amount_digits", String(sum).replace("-", "").length);
    group.amounts.set(currency, sum);
    group.rows++;
    group.hasValidRow ||= !faulty.has(row.number);
    groups.set(value, group);
  }
  return [...groups.values()];
}
