// Recognises the rows below the headings that are not data, and checks totals.
import { isMerged, ownTexts, type Sheet } from "./sheet.ts";
import { cellAt, type Row } from "./table.ts";
import { hintsAtUnit } from "./unit.ts";
import { currencyNamed, matches, normalized } from "./vocabulary.ts";

/** A footnote, a line for signatures, or a statement of the unit. */
export function isNoteRow(sheet: Sheet, row: Row): boolean {
  const texts = ownTexts(sheet, row);
  const [first] = texts;
  if (first === undefined || sheet.headings.cells.filter(({ text }) => text).length < 2) return false;
  if (texts.length === 1 && hintsAtUnit(first) && !matches("figure_start", first)) return true;
  if (texts.length <= 2 && matches("unit_label_start", texts.join(""))) return true;
  return (
    texts.every((text) => matches("footnote", text)) ||
    (texts.length === 2 && matches("footnote", first) && first.endsWith(":"))
  );
}

/** A label such as 合计 or "Subtotal", followed only by figures. */
export function isTotalRow(sheet: Sheet, row: Row): boolean {
  const [label = "", ...others] = ownTexts(sheet, row);
  return (
    matches("total_label", label) &&
    others.every((text) => matches("figure", text) || matches("placeholder", text) || currencyNamed(text))
  );
}

/** A weaker test, for rows that are known not to be data. */
export const mentionsTotal = ({ cells }: Pick<Row, "cells">): boolean =>
  cells.some(({ text }) => matches("total", normalized(text)));

/** Records the notes and totals in `sheet.reading`. */
export function skipNotesAndTotals(sheet: Sheet): void {
  for (const row of sheet.rows) {
    if (isTotalRow(sheet, row)) sheet.reading.skip("total", row.number);
    else if (isNoteRow(sheet, row)) sheet.reading.skip("note", row.number);
  }
}

/** Whether the row only continues the one above: its cells in these columns are merged or empty. */
export const isContinuation = (sheet: Sheet, row: Row, columns: readonly number[]): boolean =>
  columns.some((at) => isMerged(sheet, row, at)) &&
  columns.every((at) => isMerged(sheet, row, at) || !cellAt(row, at).text);

export interface Addend {
  readonly amount: bigint;
  readonly isDebit: boolean;
}

/** By the reason for skipping, and whether the rows are debits. */
type Sums = Map<string, Addend>;

function addsUpTo(sums: Sums, total: bigint): boolean {
  return [false, true].some((subtractsDebits) => {
    const reachable = new Set([0n]);
    for (const { amount, isDebit } of sums.values()) {
      for (const before of [...reachable])
        reachable.add(subtractsDebits && isDebit ? before - amount : before + amount);
    }
    return reachable.has(total);
  });
}

/**
 * The totals of `sheet.reading` that equal neither the sum of the adjacent rows, nor that of all rows above, nor that of
 * the whole table. A sum may include or exclude each kind of skipped row, and may subtract debits. `stated` has
 * further totals by row number, such as those in titles.
 */
export function wrongTotals(
  sheet: Sheet,
  addend: (row: Row) => Addend | undefined,
  stated: ReadonlyMap<number, readonly bigint[]> = new Map(),
): number[] {
  const { reasons } = sheet.reading;
  if (![...reasons.values()].includes("total") && stated.size === 0) return [];
  // `above` is since the start, and `below` up to the next total.
  const totals: { row: number; amount: bigint; above: Sums; below: Sums }[] = [];
  const all: Sums = new Map();
  const rows = new Map([...sheet.rows, ...sheet.omitted].map((row) => [row.number, row]));
  for (const number of [...new Set([...rows.keys(), ...stated.keys()])].sort((a, b) => a - b)) {
    for (const amount of stated.get(number) ?? [])
      totals.push({ row: number, amount, above: new Map(all), below: new Map() });
    const [row, reason] = [rows.get(number), reasons.get(number)];
    const one = !row || reason === "note" || reason === "merged" ? undefined : addend(row);
    if (!row || !one) continue;
    if (reason === "total") {
      totals.push({ row: row.number, amount: one.amount, above: new Map(all), below: new Map() });
    } else if (!reason || !isTotalRow(sheet, row)) {
      const group = `${reason} ${one.isDebit}`;
      for (const sums of [all, totals.at(-1)?.below])
        sums?.set(group, { ...one, amount: (sums.get(group)?.amount ?? 0n) + one.amount });
    }
  }
  let section = all; // the nearest rows above
  return totals.flatMap(({ row, amount, above, below }) => {
    const agrees = [section, above, below, all].some((sums) => addsUpTo(sums, amount));
    if (below.size > 0) section = below;
    return agrees ? [] : row;
  });
}
