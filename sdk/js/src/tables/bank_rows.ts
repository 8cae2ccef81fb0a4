// Tells the transactions of a bank's table from its totals, balances and notes, for reconciliation and for imports.
import { looksLikeDate } from "./cell_date.ts";
import { type Column, hasDigit, type Layout, moneyRoles } from "./layout.ts";
import type { SkipReason } from "./reading.ts";
import { mentionsTotal } from "./row_kind.ts";
import { ownTexts, type Sheet } from "./sheet.ts";
import { type Cell, cellAt, type Row } from "./table.ts";
import { findWord, matches, normalized, wordKey } from "./vocabulary.ts";

export interface BankRow {
  /** Why it is skipped; absent for a transaction or a stated balance. */
  readonly reason?: SkipReason | undefined;
  /** Its label is "opening" or "closing". */
  readonly balance?: { readonly label: string; readonly value: Cell };
  /** It belongs to a second table: a row of headings and a row of totals. */
  readonly isSummary?: boolean;
}

interface Reader {
  /** Returns whether it has found labels in a row, such as "Account: 123". */
  readonly readLabels?: (row: Row) => boolean;
  /** A reader that refuses a wrong total needs less evidence that a row is one. */
  readonly refusesWrongTotals?: boolean;
}

export const isBalanceLabel = (label: string): boolean => label === "opening" || label === "closing";

/** `layout` has the vocabulary's roles. Pass the rows to the result in ascending order. */
export function bankRowClassifier(
  sheet: Sheet,
  layout: Layout,
  references: readonly Column[],
  { readLabels, refusesWrongTotals }: Reader,
): (row: Row) => BankRow {
  const figure = (row: Row, among: readonly string[]) =>
    among.map((role) => layout.cell(row, role)).find(hasDigit);
  const hasAmountText = (row: Row) =>
    moneyRoles.some((role) => role !== "balance" && layout.cell(row, role).text);
  // Beside an amount, "Closing" alone describes a transaction.
  const labelOf = (row: Row) =>
    row.cells
      .filter(({ text }) => !(matches("bare_label", wordKey(text)) && hasAmountText(row)))
      .map(({ text }) => findWord("labels", text).meaning)
      .find(Boolean) ?? "";

  /** Undefined if the row has to be read as a transaction. */
  function undatedReason(row: Row, hasReference: boolean): SkipReason | undefined {
    const isIdentified = references.some(({ index }) =>
      matches("bare_reference", normalized(cellAt(row, index).text)),
    );
    const namesTotal = mentionsTotal(isIdentified ? { cells: row.cells.slice(0, 1) } : row);
    if (refusesWrongTotals) {
      if (namesTotal) return "total";
      if (references.length > 0 && ownTexts(sheet, row).length === 1)
        return figure(row, ["amount"]) ? "total" : "note";
    }
    const starts = [normalized(layout.cell(row, "date").text), cellAt(row, 0).text];
    if (starts.some((text) => matches("data_start", text))) return undefined;
    if (readLabels?.(row)) return "note";
    if (namesTotal) return "total";
    if (hasReference && hasAmountText(row)) return undefined;
    return figure(row, moneyRoles) ? undefined : "note";
  }

  let summaryEnd = 0;
  return (row) => {
    const hasReference = references.some(({ index }) => hasDigit(cellAt(row, index)));
    const label = hasReference ? "" : labelOf(row);
    if (label === "subtotal") return { reason: "total" };
    const value = isBalanceLabel(label) && figure(row, ["balance", "amount", "credit"]);
    if (value) return { balance: { label, value } };
    if (looksLikeDate(layout.cell(row, "date"))) return {};
    if (row.cells.filter((cell) => mentionsTotal({ cells: [cell] })).length > 1 && !row.cells.some(hasDigit))
      summaryEnd = row.number + 2;
    if (row.number < summaryEnd) return { reason: "total", isSummary: true };
    return { reason: undatedReason(row, hasReference) };
  };
}
