// Filters and sorts a table's rows by the text of their cells.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { locale } from "../language.ts";

export interface Column<Row> {
  readonly title: string;
  readonly show: (row: Row) => ComponentChildren;
  /** Aligns to the right and sorts numerically. */
  readonly figures?: boolean;
  /** The heading in the CSV file, if it differs from `title`. */
  readonly heading?: string;
  /** The cell in the CSV file, which omits columns without it. */
  readonly csv?: (row: Row) => string;
  /** Further CSV columns, such as the name for an id. They follow all others, which programs may read by position. */
  readonly moreCsv?: readonly (readonly [
    heading: string,
    cell: (row: Row) => string | Promise<string | undefined>,
  ])[];
  /** The text to sort and filter by, if it differs from `csv`: for example, a name that must be loaded. */
  readonly text?: (row: Row) => string | Promise<string>;
  /** Hidden on a phone. */
  readonly isMinor?: boolean;
}

export interface Sorting {
  readonly column: number;
  readonly order: "ascending" | "descending";
}

export const textOf = <Row>(column: Column<Row>) => column.text ?? column.csv;

const folded = (text: string) =>
  text.normalize("NFKC").toLowerCase().replaceAll(",", "").replaceAll("−", "-");

export async function arrange<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  filter: string,
  sorting: Sorting | undefined,
  collator: Intl.Collator,
): Promise<Row[]> {
  const withCells = async (row: Row) => {
    const texts = await Promise.all(columns.map((column) => textOf(column)?.(row) ?? ""));
    return { row, cells: texts.map(folded) };
  };
  const terms = folded(filter).split(/\s+/);
  const kept = (await Promise.all(rows.map(withCells))).filter(({ cells }) =>
    terms.every((term) => cells.some((cell) => cell.includes(term))),
  );
  if (sorting) {
    const { column, order } = sorting;
    const byValue = (a: string, b: string) => (Number.parseFloat(a) || 0) - (Number.parseFloat(b) || 0);
    const compare = columns[column]?.figures ? byValue : collator.compare;
    const sign = order === "ascending" ? 1 : -1;
    kept.sort((a, b) => sign * compare(a.cells[column] ?? "", b.cells[column] ?? ""));
  }
  return kept.map(({ row }) => row);
}

/** Cell texts are loaded only once the user filters or sorts. */
export function useArranged<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  filter: string,
  sorting: Sorting | undefined,
): { matching: readonly Row[]; isCurrent: boolean } {
  const [arranged, setArranged] = useState<{
    of: readonly Row[];
    filter: string;
    matching: readonly Row[];
  }>();
  const isActive = Boolean(filter || sorting);
  useEffect(() => {
    if (!isActive) return setArranged(undefined);
    let isCurrent = true;
    const collator = new Intl.Collator(locale(), { numeric: true });
    void arrange(rows, columns, filter, sorting, collator).then(
      (matching) => isCurrent && setArranged({ of: rows, filter, matching }),
    );
    return () => {
      isCurrent = false;
    };
  }, [rows, filter, sorting]);
  if (!isActive) return { matching: rows, isCurrent: true };
  return {
    matching: arranged?.matching ?? rows,
    isCurrent: arranged?.of === rows && arranged.filter === filter,
  };
}
