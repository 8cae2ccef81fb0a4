import type { Shape } from "circula";
import { type DayRange, dayOf, firstPostingDay, type LedgerAccount, type Posting } from "circula/internal";
import { isoDate } from "circula/tables";
import { ApiProblem, ask } from "../../../api.ts";
import type { History } from "../../../ledger/history.ts";

/** Reads postings up to today, because a deposit can be recorded or corrected long after its value date. */
export async function readLedgerAccount(
  subject: string,
  period: DayRange,
  signal: AbortSignal,
): Promise<LedgerAccount> {
  const from = isoDate(firstPostingDay(period));
  let before: History<Shape<"Posted">>;
  try {
    before = await ask(`/v1/history/${subject}?to=${from}&order=desc&limit=1`, { signal });
  } catch (fault) {
    if (fault instanceof ApiProblem && fault.problem.code === "E_NOT_FOUND")
      return { openingMinor: 0n, postings: [] };
    throw fault;
  }
  const postings: Posting[] = [];
  let next: string | undefined = `/v1/movements/${subject}?limit=1000&from=${from}`;
  while (next) {
    const page: Shape<"BankMovements"> = await ask(next, { signal });
    for (const row of page.rows) {
      postings.push({
        id: row.id,
        posted: dayOf(row.posting_date),
        day: dayOf(row.value_date),
        amountMinor: BigInt(row.amount_minor),
        reference: row.bank_reference,
        isCorrection: row.kind === "correction",
      });
    }
    next = page.next;
  }
  return { openingMinor: BigInt(before.rows[0]?.fields.balance_minor ?? 0), postings };
}
