// Selects the booked credits of a bank's list of transfers (docs/reference/tables.md#deposits).

import {
  type BankRow,
  bankRowClassifier,
  comparableText,
  currencyNamed,
  excerpt,
  givenMeanings,
  hasDigit,
  ignores,
  Layout,
  looksLikeDate,
  matches,
  meaningOf,
  normalized,
  orRefusal,
  ownTexts,
  type Row,
  roleCandidates,
  type Sheet,
  type SkipReason,
  wordKey,
} from "circula/internal";
import { type Cell, Refusal, type TableOptions } from "circula/tables";

/** The columns that decide whether a row is a deposit. They are not imported. */
export const bookingRoles = ["status", "direction", "debit", "reversal"] as const;

export interface Transfer {
  readonly row: Row;
  /** 0 if the cell is empty or invalid. */
  amount: bigint;
  debit: bigint;
  currency: string;
  /** The planner's cells of these names, set by `selectDeposits`. */
  payout?: string;
  flow?: "debit" | "return" | "unclear" | undefined;
}

/** Whether only a person can tell what this cell of the status column means. */
export const isUnknownStatus = (text: string, options: TableOptions) =>
  !meaningOf(options, "statuses", text) && !matches("placeholder", normalized(text));

/** An incomplete deposit must be reported, whatever its remarks say. */
function mayBeDeposit(row: Row, bank: Layout, { reason, isSummary }: BankRow): boolean {
  const isUndatedTotal =
    reason === "total" &&
    !isSummary &&
    hasDigit(bank.cell(row, "amount")) &&
    !looksLikeDate(bank.cell(row, "date"));
  return (
    matches("bare_reference", normalized(bank.cell(row, "reference").text)) ||
    (bank.cell(row, "member").text !== "" && !isUndatedTotal)
  );
}

/** Skips the totals, balances and notes. */
export function skipNonTransfers(sheet: Sheet, layout: Layout): void {
  const bank = new Layout();
  for (const [name, column] of layout.columns)
    bank.columns.set(name === "value_date" ? "date" : name, column);
  const [balance] = roleCandidates(sheet.headings, {}).get("balance") ?? [];
  if (balance) bank.columns.set("balance", balance);
  const reference = layout.columns.get("reference");
  const classify = bankRowClassifier(sheet, bank, reference ? [reference] : [], { refusesWrongTotals: true });
  for (const row of sheet.rows) {
    const kind = classify(row);
    if (sheet.reading.reasons.has(row.number) || !(kind.reason ?? kind.balance)) continue;
    // A summary's figures are not under their headings, so they cannot be checked as totals.
    if (
      kind.isSummary &&
      (!row.cells.some(hasDigit) || ownTexts(sheet, row).every((text) => matches("figure", text)))
    )
      sheet.reading.skip("note", row.number);
    else if (!mayBeDeposit(row, bank, kind)) sheet.reading.skip(kind.reason ?? "note", row.number);
  }
}

/** Records the other transfers in `sheet.reading`, and returns the doubtful ones by row number. */
export function selectDeposits(
  sheet: Sheet,
  layout: Layout,
  transfers: readonly Transfer[],
  options: TableOptions,
  groups: Readonly<Record<"excludes" | "confirms", (row: Row) => boolean>>,
): Map<number, Refusal> {
  const used = new Set(Array.from(layout.columns.values(), ({ index }) => index));
  const isIgnored = (role: string) => !layout.has(role) && role in (options.columns ?? {});
  const lacks = (role: string) => !layout.has(role) && !isIgnored(role);
  const isConfirmed = ({ text }: Cell) => givenMeanings(options, text).includes("booked");
  const namesReversal = (cell: Cell) =>
    (matches("reversal", normalized(cell.text)) || matches("returned", normalized(cell.text))) &&
    !isConfirmed(cell);

  // In a list of deposits, an unknown direction that every row has is no evidence against any of them.
  const [direction = "", ...others] = new Set(transfers.map(({ row }) => layout.cell(row, "direction").text));
  const areAllCredits =
    others.length === 0 &&
    !matches("placeholder", normalized(direction)) &&
    transfers.every(({ row }) => !layout.direction(row, options)) &&
    !ignores(options, direction) &&
    !matches("outgoing_type", normalized(direction));
  if (areAllCredits)
    sheet.reading.add("unknown_terms", excerpt(direction), layout.columns.get("direction")?.heading);

  // A reversal leaves the original row looking like any other credit.
  const reversals = new Map<string, number>();
  // The payer's name stands in for a missing code.
  const textOf = ({ row }: Transfer, role: string) =>
    layout.cell(row, role).text || (role === "member" ? layout.cell(row, "member_name").text : "");
  const key = (one: Transfer, role: string) =>
    `${String(one.amount || one.debit).replace("-", "")} ${role} ${wordKey(textOf(one, role))}`;
  const addReversal = (one: Transfer, role: string) => {
    if ((!role || textOf(one, role)) && !reversals.has(key(one, role)))
      reversals.set(key(one, role), one.row.number);
  };
  const addEvidentReversal = (one: Transfer) => addReversal(one, textOf(one, "member") ? "member" : "");

  const hasPositiveDebits = transfers.some(
    ({ row, amount, debit }) => debit > 0n || (amount > 0n && layout.direction(row, options) === "debit"),
  );

  // Of a row that may quote a payout. Undefined for an ordinary credit, and for a row that is left out in any case.
  function payoutFlow({ row, amount, debit }: Transfer): Transfer["flow"] {
    if (layout.isIgnored(row, options) || (amount === 0n) === (debit === 0n)) return undefined;
    const status = layout.cell(row, "status");
    if (namesReversal(status) || layout.isFlaggedReversal(row)) return "unclear";
    if (!isUnknownStatus(status.text, options) && !layout.isBooked(row, options)) return undefined;
    const isDebit =
      debit !== 0n ||
      (!areAllCredits && layout.isDebit(row, options)) ||
      (amount < 0n && !layout.has("direction") && !layout.has("debit"));
    const isReturn = row.cells.some(namesReversal);
    if (!isDebit && !isReturn && amount > 0n) return undefined;
    // A return's remark often explains why the payment failed.
    const hasFailed = (cell: Cell) =>
      meaningOf(options, "statuses", cell.text) === "unbooked" ||
      (isDebit && matches("failure", normalized(cell.text)) && !isConfirmed(cell));
    const isNegated = amount + debit < 0n && (!isDebit || hasPositiveDebits);
    if (isNegated || (isDebit && isReturn) || row.cells.some(hasFailed) || !groups.confirms(row))
      return "unclear";
    return isDebit ? "debit" : "return";
  }

  function reasonToSkip(one: Transfer): SkipReason | undefined {
    const { row, amount, debit } = one;
    one.payout = row.cells
      .map(({ text }) => (matches("payout_mention", normalized(text)) ? `${text};` : ""))
      .join("");
    if (one.payout) one.flow = payoutFlow(one);
    if (one.flow) return "payout";
    if (layout.isIgnored(row, options)) return "ignored";
    const isMarked = namesReversal(layout.cell(row, "status")) || layout.isFlaggedReversal(row);
    // The layout decides on an unknown status.
    const isKnown = !isUnknownStatus(layout.cell(row, "status").text, options);
    if (!isMarked && isKnown && !layout.isBooked(row, options)) return "unbooked";
    if (amount !== 0n && debit !== 0n) throw new Refusal("both_sides", { row: row.number });
    const isDebit = !isMarked && (debit !== 0n || (!areAllCredits && layout.isDebit(row, options)));
    const isCredit = !isMarked && !isDebit && amount >= 0n;
    if (isCredit && !groups.excludes(row)) return undefined;
    // A negative credit is a reversal (红字冲正), unless signs are all that marks the debits.
    const isReversal =
      isMarked ||
      (!isCredit && !isDebit && (layout.has("direction") || layout.has("debit"))) ||
      row.cells.some(namesReversal);
    addReversal(one, "reference");
    if (!isCredit && !isDebit) addReversal(one, "member");
    if (isReversal) addEvidentReversal(one);
    if (isCredit) return "excluded";
    return isReversal ? "reversed" : "debit";
  }

  // A status, direction or currency may be under a heading that the vocabulary lacks.
  function checkOtherCells(one: Transfer): undefined {
    for (const [at, cell] of one.row.cells.entries()) {
      const { text } = cell;
      if (used.has(at) || !text || isConfirmed(cell)) continue;
      const isForeign =
        matches("currency_mention", normalized(text)) && !["", one.currency].includes(currencyNamed(text));
      const isUnbooked =
        meaningOf(options, "statuses", text) === "unbooked" || matches("failure", normalized(text));
      if (namesReversal(cell)) addEvidentReversal(one);
      if (
        namesReversal(cell) ||
        (!isIgnored("status") && isUnbooked) ||
        (lacks("direction") && lacks("debit") && meaningOf(options, "directions", text) === "debit") ||
        (lacks("currency") && isForeign)
      )
        throw new Refusal("not_credit", { row: one.row.number }, excerpt(text), one.currency);
      checkNotNetAmount(one.row, at, text);
    }
  }

  // A fee may have been deducted from the transfer.
  function checkNotNetAmount(row: Row, column: number, text: string): void {
    const heading = sheet.headings.cells[column]?.text ?? "";
    if (
      matches("net_amount_heading", normalized(heading)) &&
      !ignores(options, heading) &&
      comparableText(text) !== comparableText(layout.cell(row, "amount").text)
    )
      throw new Refusal("net_amount", { row: row.number }, excerpt(heading), excerpt(text));
  }

  const doubts = new Map<number, Refusal>();
  const deposits = transfers.filter((one) => {
    const reason = orRefusal(() => reasonToSkip(one) ?? checkOtherCells(one));
    if (reason instanceof Refusal) doubts.set(one.row.number, reason);
    else if (reason) sheet.reading.skip(reason, one.row.number);
    return !reason;
  });
  for (const one of deposits) {
    const [reversal] = ["reference", "member", ""].flatMap((role) => reversals.get(key(one, role)) ?? []);
    if (reversal && one.amount !== 0n)
      doubts.set(one.row.number, new Refusal("reversed", { row: one.row.number }, String(reversal)));
  }
  return doubts;
}
