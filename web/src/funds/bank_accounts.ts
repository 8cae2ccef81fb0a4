import type { Shape } from "circula";
import { publicSubjects } from "../ledger/queries.ts";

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
