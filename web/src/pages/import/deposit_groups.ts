// Finds the unread columns that divide deposits into a few groups, and applies the saved answers about them. No word
// list knows every bank's way to mark a failed transfer.
import { plainAmount } from "circula";
import {
  cellAt,
  checkLimit,
  excerpt,
  excerpts,
  headingAt,
  headingRole,
  ignores,
  type Layout,
  limits,
  matches,
  meaningOf,
  normalized,
  Refusal,
  type Row,
  type Sheet,
  type SkipReason,
  type TableOptions,
  wordKey,
} from "circula/tables";
import { type BankLayout, closestLayout, type LayoutQuestion, type LayoutReview } from "./bank_layouts.ts";
import { bookingRoles, type Transfer } from "./deposit_selection.ts";

interface UnreadColumn {
  readonly index: number;
  readonly heading: string;
  readonly isStatus: boolean;
  readonly isType: boolean;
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

function valueIn({ index, isStatus, isType }: UnreadColumn, row: Row): string {
  const { text } = cellAt(row, index);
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
  readonly #isSaved: boolean;
  readonly #columns: UnreadColumn[] = [];

  /** Adds to `layout` the columns whose values a person has judged, which exempts them from the word lists. */
  constructor(sheet: Sheet, layout: Layout, options: TableOptions, saved: readonly BankLayout[]) {
    const headings = sheet.headings.cells.map((_, at) => headingAt(sheet.headings, at));
    const found = closestLayout(saved, headings);
    this.#sheet = sheet;
    this.#options = options;
    this.#layout = { headings, answers: found?.answers ?? new Map() };
    this.#isSaved = found !== undefined;
    const lacksDirection = !layout.has("direction") && !layout.has("debit");
    const used = Array.from(layout.columns.values(), ({ index }) => index);
    for (const [index, heading] of headings.entries()) {
      const [role, key, answers] = [headingRole(heading), wordKey(heading), found?.answers.get(heading)];
      // A second status column can contradict the first.
      const isRival = role !== "debit" && bookingRoles.some((one) => one === role) && layout.has(role);
      if (used.includes(index) || (role && !isRival) || ignores(options, heading) || answers?.size === 0)
        continue;
      const isStatus = !role && matches("status_heading", key);
      const isType = !role && lacksDirection && matches("transfer_type_heading", key);
      this.#columns.push({ index, heading, isStatus, isType, answers });
      if (answers && !answers.has(particular)) layout.columns.set(String(index), { index, heading });
    }
  }

  excludes(row: Row): boolean {
    return this.#columns.some((column) => column.answers?.get(valueIn(column, row)) === false);
  }

  /**
   * Notes the subtotals in `sheet.reading`. `faulty` are the rows that have a problem. If nobody can be asked, throws a
   * `Refusal` for a value that is new to a saved layout, or that is known to be adverse.
   */
  review(transfers: readonly Transfer[], faulty: ReadonlySet<number>, canAsk: boolean): LayoutReview {
    const { reading } = this.#sheet;
    const implied = new Map(this.#layout.answers);
    let question: LayoutQuestion | undefined;
    for (const column of this.#columns) {
      const { heading, answers } = column;
      const groups = (reason?: SkipReason) =>
        groupsOf(
          column,
          transfers.filter(({ row }) => reading.reasons.get(row.number) === reason),
          faulty,
        );
      const excluded = groups("excluded").filter(({ value }) => answers?.get(value) === false);
      if (excluded.length > 0) reading.add("excluded", subtotals(excluded), heading);

      const open = groups().filter(({ value }) => !answers?.has(value));
      const [first, second] = open;
      if (!first) continue;
      if (!answers && !(second && divides(column, open))) {
        if (second && !implied.has(heading)) implied.set(heading, new Map());
        else if (!second && first.hasValidRow && first.value !== particular)
          implied.set(heading, new Map(implied.get(heading)).set(first.value, true));
        continue;
      }
      if (!canAsk && this.#isSaved) throw new Refusal("new_value", {}, excerpt(heading), subtotals(open));
      if (!canAsk) this.#checkNotAdverse(column, open);
      reading.add("unknown_terms", subtotals(open), heading);
      question ??= { heading, groups: open.map((one) => ({ value: one.value, subtotal: subtotal(one) })) };
    }
    return question ? { layout: this.#layout, question } : { layout: { ...this.#layout, answers: implied } };
  }

  /** Among differing statuses, only a known one is taken for a success. */
  #checkNotAdverse({ heading, isStatus, isType }: UnreadColumn, groups: readonly Group[]): void {
    const values = groups.flatMap(({ value, hasValidRow }) => (hasValidRow && value) || []);
    const isAdverse = (value: string) =>
      isStatus
        ? meaningOf(this.#options, "statuses", value) !== "booked"
        : isType && matches("outgoing_type", normalized(value));
    if (values.length > 1 && values.some(isAdverse))
      throw new Refusal("mixed_rows", {}, excerpt(heading), excerpts(values));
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
): Group[] {
  const groups = new Map<string, Group>();
  for (const { row, amount, currency } of transfers) {
    const [value, example] = [valueIn(column, row), cellAt(row, column.index).text];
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
