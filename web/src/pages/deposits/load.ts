import type { Shape } from "circula";
import { ask } from "../../api.ts";
import { digestOf } from "../../forms/reference.ts";
import type { BankAccount } from "../../funds/bank_accounts.ts";
import { ifFound, ifReadable, subjectFields } from "../../ledger/queries.ts";

/** `state` includes later corrections. Deposits made under rules 1 have none. */
export type Deposit = Shape<"BankMovements">["rows"][number] & { state: Shape<"DepositState"> | undefined };

/** Each deposit costs one request. */
const maxDeposits = 40;

/** With a reference, it searches all of the account's movements. */
export async function loadRecentDeposits(
  { exchange, currency }: BankAccount,
  reference: string,
  signal: AbortSignal,
) {
  const wanted = digestOf(reference)?.digest;
  const rows: Shape<"BankMovements">["rows"] = [];
  let path: string | undefined =
    `/v1/movements/account/bank/${exchange}@${exchange}/${currency}?order=desc&limit=${wanted ? 1000 : 200}`;
  do {
    const page: Shape<"BankMovements"> | undefined = await ifFound(
      ask<Shape<"BankMovements">>(path, { signal }),
    );
    rows.push(
      ...(page?.rows.filter(
        (row) => row.kind === "deposit" && (!reference || row.bank_reference === wanted),
      ) ?? []),
    );
    path = page?.next;
  } while (path && wanted && rows.length === 0);
  const deposits = await Promise.all(
    rows.slice(0, maxDeposits).map(
      async (row): Promise<Deposit> => ({
        ...row,
        state: await ifReadable(subjectFields(`deposit/${row.id}`, signal)),
      }),
    ),
  );
  return { deposits, hasOlder: !reference && (rows.length > maxDeposits || path !== undefined) };
}
