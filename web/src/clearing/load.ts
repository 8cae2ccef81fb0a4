import type { Shape } from "circula";
import { ask } from "../api.ts";
import type { Subject } from "../api_types.ts";
import { loadParticipants } from "../ledger/clearing.ts";
import type { HistoryRow } from "../ledger/history.ts";
import { relatedTo } from "../ledger/queries.ts";

export type Position = Shape<"PositionState">;
export type Cycle = Pick<Subject<Required<Shape<"CycleState">>>, "id" | "fields">;

export interface Payment extends Required<Shape<"CyclePayment">> {
  readonly cycle: Cycle;
}

export const payableOf = ({ payables = [] }: Position) =>
  payables.reduce((sum, { amount_minor = "0" }) => sum + BigInt(amount_minor), 0n);

export const paymentsOf = (cycle: Cycle) =>
  cycle.fields.payments.map((payment) => ({ ...payment, cycle }) as Payment);

/** The payments of these exchanges, newest first. `reader` is one of them, or their bank. */
export async function loadPayments(
  reader: string,
  exchanges: readonly string[],
  currency: string,
  signal: AbortSignal,
) {
  return (await relatedTo<Cycle["fields"]>(`org/${reader}`, ["cycle"], signal))
    .filter(({ fields }) => fields.currency === currency)
    .sort((a, b) => Number(b.fields.cut_at_s) - Number(a.fields.cut_at_s))
    .flatMap(paymentsOf)
    .filter(({ from, to }) => exchanges.includes(from) || exchanges.includes(to));
}

/** The net amount that the exchange owed in clearing when `day` began. Undefined if it had not joined. */
export async function owedBefore(exchange: string, currency: string, day: string, signal: AbortSignal) {
  if (!(await loadParticipants(currency, signal)).has(exchange)) return undefined;
  const { rows } = await ask<{ rows: HistoryRow<Shape<"PositionChanged">>[] }>(
    `/v1/history/position/${exchange}/${currency}?to=${day}&order=desc&limit=1`,
    { signal },
  );
  const position = rows[0]?.fields.after;
  return (
    position &&
    payableOf(position) - BigInt(position.position_minor ?? 0) - BigInt(position.receivable_minor ?? 0)
  );
}
