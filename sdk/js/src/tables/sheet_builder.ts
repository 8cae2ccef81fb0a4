// Assembles a worksheet from what a file lists, in any order. Rows count from 1, and columns from 0. Time and memory do
// not depend on the height of a merged range.
import { checkLimit, Refusal } from "./refusal.ts";
import { type Cell, type CellRange, emptyCell, type Table, type TableBudget } from "./table.ts";
import { allMatches, limits, singleSpaced } from "./vocabulary.ts";

type Rows = readonly (readonly [number, Cell[]])[];

export class SheetBuilder {
  readonly #budget: TableBudget;
  readonly #rows = new Map<number, Cell[]>();
  readonly #hiddenRows = new Set<number>();
  readonly #hiddenColumns = new Uint8Array(limits.columns);
  readonly #merges: CellRange[] = [];
  readonly #annotations: string[] = [];

  constructor(budget: TableBudget) {
    this.#budget = budget;
  }

  set(row: number, column: number, cell: Cell): void {
    if (!cell.text) return;
    checkLimit("columns", column + 1, { row });
    const cells = this.#rows.get(row) ?? [];
    checkLimit("rows", this.#rows.set(row, cells).size);
    this.#budget.spend(Math.max(0, column + 1 - cells.length), (cell.lines ?? cell.text).length);
    while (cells.length < column) cells.push(emptyCell);
    cells[column] = cell;
  }

  hideRow(row: number): void {
    this.#hiddenRows.add(row);
  }

  hideColumns(first: number, last: number): void {
    this.#hiddenColumns.fill(1, first, last + 1);
  }

  merge(rows: readonly [number, number], columns: readonly [number, number]): void {
    const [firstRow, lastRow, firstColumn] = [Math.min(...rows), Math.max(...rows), Math.min(...columns)];
    const lastColumn = Math.min(Math.max(...columns), limits.columns - 1);
    if (firstRow === 0) throw new Refusal("workbook");
    if (firstColumn > lastColumn || (firstRow === lastRow && firstColumn === lastColumn)) return;
    this.#budget.spend(lastColumn - firstColumn + 1, 0);
    this.#merges.push({ firstRow, lastRow, firstColumn, lastColumn });
  }

  annotate(text: string): void {
    const annotation = singleSpaced(text);
    if (!annotation) return;
    this.#budget.spend(1, annotation.length);
    this.#annotations.push(annotation);
  }

  /** For a page header or footer, which contains codes such as &R. */
  annotatePage(text: string): void {
    this.annotate(allMatches("page_text", text).join(" "));
  }

  finish(): Omit<Table, "sheet"> {
    const sorted = [...this.#rows].sort(([a], [b]) => a - b);
    const merges = this.#applyMerges(sorted);
    const rows = sorted.flatMap(([number, cells]) => {
      cells.length = cells.findLastIndex(({ text }) => text) + 1;
      return cells.length > 0 ? [{ number, cells, isHidden: this.#hiddenRows.has(number) }] : [];
    });
    const hiddenColumns = new Set([...this.#hiddenColumns.keys()].filter((at) => this.#hiddenColumns[at]));
    return { rows, merges, hiddenColumns, annotations: this.#annotations };
  }

  /**
   * Sweeps down the sheet, with the latest range of each column. Report generators write overlapping ranges, of which
   * only the first takes effect.
   */
  #applyMerges(rows: Rows): CellRange[] {
    const pending = this.#merges
      .sort((a, b) => a.firstRow - b.firstRow || a.firstColumn - b.firstColumn)
      .reverse();
    const latest = new Array<CellRange | undefined>(limits.columns);
    const applied: CellRange[] = [];
    for (const [number, cells] of rows) {
      for (let next = pending.at(-1); next && next.firstRow <= number; next = pending.at(-1)) {
        pending.pop();
        const { firstRow, firstColumn, lastColumn } = next;
        if (latest.slice(firstColumn, lastColumn + 1).some((one) => one && one.lastRow >= firstRow)) continue;
        latest.fill(next, firstColumn, lastColumn + 1);
        if (firstRow === number && cells[firstColumn]?.text) applied.push(next);
      }
      for (const column of cells.keys()) {
        const range = latest[column];
        if (range && range.lastRow >= number && (range.firstRow !== number || range.firstColumn !== column))
          cells[column] = emptyCell;
      }
    }
    return applied;
  }
}
