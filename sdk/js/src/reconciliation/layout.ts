// Finds the heading row of a table and the role of each column.
import { looksLikeDate } from "../tables/cell_date.ts";
import { excerpt, excerpts, type Location, Refusal } from "../tables/refusal.ts";
import { type Cell, cellAt, emptyCell, type Row, type Table } from "../tables/table.ts";
import {
  captures,
  currencyNamed,
  denotesCurrency,
  findWord,
  limits,
  matches,
  normalized,
  type Role,
  roles,
  wordKey,
} from "../tables/vocabulary.ts";
import type { ReadOptions } from "./read_options.ts";

interface Column {
  readonly index: number;
  readonly heading: string;
  /** The role that the vocabulary gives the heading, or "". */
  readonly knownAs: string;
  /** "USD" in "Amount (USD)" */
  readonly unit: string;
  /** As in "支出金额(-元)" */
  readonly isNegative: boolean;
  /** The lowest is preferred. */
  readonly rank: number;
}

export const moneyRoles: readonly Role[] = ["amount", "credit", "debit", "balance"];
export const hasDigit = (cell: Cell): boolean => /\d/.test(normalized(cell.text));

/** It has "date" with "amount", or with "credit" and "debit". */
export class Layout {
  readonly headings: Row;
  /** Index of the first row below the headings. */
  readonly firstRow: number;
  readonly columns = new Map<Role, Column>();
  references: readonly Column[] = [];

  constructor(headings: Row, firstRow: number) {
    this.headings = headings;
    this.firstRow = firstRow;
  }

  has(role: Role): boolean {
    return this.columns.has(role);
  }

  /** An empty cell if no column has this role, or if the cell is a placeholder such as "-". */
  cell(row: Row, role: Role): Cell {
    const cell = cellAt(row, this.columns.get(role)?.index ?? -1);
    return role !== "direction" && matches("placeholder", normalized(cell.text)) ? emptyCell : cell;
  }

  location(row: Row, role: Role): Location {
    return { row: row.number, column: this.columns.get(role)?.heading };
  }

  heading(index: number): string {
    return cellAt(this.headings, index).text || `#${index + 1}`;
  }
}

export function findLayout(table: Table, options: ReadOptions): Layout | undefined {
  const { columns: given = {} } = options;
  const dateColumn = Number(/^#(\d+)$/.exec(given.date ?? "")?.[1] ?? 0) - 1;
  const top = topRows(table);
  for (const [at, row] of top.entries()) {
    // Numbered columns fit any row, so the first date marks the start of the data.
    const isData =
      looksLikeDate(cellAt(row, dateColumn)) || matches("data_start", cellAt(row, dateColumn).text);
    if (dateColumn >= 0 && !isData && top[at + 1] && !hasDigit(cellAt(top[at + 1], dateColumn))) continue;
    const layout = isData ? new Layout({ number: 0, cells: [] }, at) : new Layout(row, at + 1);
    const columns = row.cells.map((_, index) => recognize(index, layout.heading(index), options.currency));
    const isChosen = ({ index, heading }: Column, role: Role): boolean =>
      !!given[role] && (given[role] === `#${index + 1}` || wordKey(given[role]) === wordKey(heading));
    const candidates = (role: Role): Column[] =>
      columns
        .filter((column) =>
          role in given
            ? isChosen(column, role)
            : column.knownAs === role && !roles.some((other) => isChosen(column, other)),
        )
        .sort((a, b) => a.rank - b.rank);
    const found = (role: Role): boolean => candidates(role).length > 0;
    const hasSides = found("credit") && found("debit") && !(given.amount && found("amount"));
    if (!found("date") || !(hasSides || found("amount"))) continue;

    const absent = roles.find((role) => given[role] && !found(role));
    if (absent) throw new Refusal("no_such_column", { row: row.number }, excerpt(given[absent] ?? ""));
    const unused = ["member", "reference", ...(hasSides ? ["amount", "direction"] : ["credit", "debit"])];
    const body = table.rows.slice(layout.firstRow);
    for (const role of roles) {
      if (!unused.includes(role)) assignColumn(layout, role, candidates(role), body);
    }
    layout.references = candidates("reference");
    return layout;
  }
  return undefined;
}

/** The error for a file in which no table has a layout. It quotes the row that most resembles headings. */
export function missingHeadings(tables: readonly Table[]): Refusal {
  const [best] = tables
    .flatMap(topRows)
    .map(({ number, cells }) => {
      const texts = cells.map(({ text }) => text).filter(Boolean);
      return { row: number, texts, known: texts.filter((text) => findWord("headings", text).meaning).length };
    })
    .sort((a, b) => b.known - a.known || b.texts.length - a.texts.length);
  return best
    ? new Refusal("headings", best, excerpts(best.texts))
    : (tables[0]?.fault ?? new Refusal("empty"));
}

const topRows = ({ rows }: Table): Row[] => rows.slice(0, limits.title_rows + 1);

function recognize(index: number, heading: string, currency: string): Column {
  const isKnown = findWord("headings", heading).meaning !== "";
  const [name = heading, sign, unit = ""] = isKnown ? [] : captures("qualified_heading", normalized(heading));
  const { meaning, rank } = findWord("headings", name);
  const isUnderstood =
    !unit ||
    !moneyRoles.some((role) => role === meaning) ||
    denotesCurrency(unit, currency) ||
    currencyNamed(unit) ||
    matches("scaled_unit", unit) ||
    findWord("headings", unit).meaning === meaning;
  return { index, heading, knownAs: isUnderstood ? meaning : "", unit, isNegative: sign === "-", rank };
}

function assignColumn(layout: Layout, role: Role, candidates: readonly Column[], body: readonly Row[]): void {
  const isMoney = moneyRoles.includes(role);
  const [filled, rival] = candidates.filter(({ index }) =>
    body.some((row) => !matches("placeholder", cellAt(row, index).text)),
  );
  const column = filled ?? (isMoney || role === "date" ? candidates[0] : undefined);
  if (!column) return;
  const where = { row: layout.headings.number, column: column.heading };
  if (rival?.rank === column.rank) throw new Refusal("duplicate_column", where);
  if (isMoney && matches("scaled_unit", column.unit)) throw new Refusal("unit", where, excerpt(column.unit));
  layout.columns.set(role, column);
}
