import type { Shape } from "circula";
import { ask } from "../../api.ts";
import { ifFound, ifReadable, publicSubjects, subjectFields } from "../../ledger/queries.ts";

/** An exchange's account at its settlement bank. */
export interface BankAccount {
  readonly exchange: string;
  readonly currency: string;
  readonly bank: string;
}

export async function loadBankAccounts(oid: string, signal: AbortSignal): Promise<BankAccount[]> {
  const appointments = await publicSubjects<Shape<"BankState">>("bank/", signal);
  return appointments.flatMap(({ id, fields: { bank } }) => {
    const [exchange = "", currency = ""] = id.split("/");
    return bank === oid || exchange === oid ? [{ exchange, currency, bank }] : [];
  });
}

/** `state` includes later corrections. Deposits made under rules 1 have none. */
export type Deposit = Shape<"BankMovements">["rows"][number] & { state: Shape<"DepositState"> | undefined };

/** Each deposit costs one request. */
const maxDeposits = 40;

export async function loadRecentDeposits({ exchange, currency }: BankAccount, signal: AbortSignal) {
  const path = `/v1/movements/account/bank/${exchange}@${exchange}/${currency}?order=desc&limit=200`;
  const page = await ifFound(ask<Shape<"BankMovements">>(path, { signal }));
  const rows = page?.rows.filter(({ kind }) => kind === "deposit") ?? [];
  const deposits = await Promise.all(
    rows.slice(0, maxDeposits).map(
      async (row): Promise<Deposit> => ({
        ...row,
        state: await ifReadable(subjectFields(`deposit/${row.id}`, signal)),
      }),
    ),
  );
  return { deposits, hasOlder: rows.length > maxDeposits || page?.next !== undefined };
}
