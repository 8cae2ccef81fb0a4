// What accounts, holds and contracts were before a moment: the end of a month, or the present.
import { requiredAmount, type Shape } from "circula";
import { ask } from "../../api.ts";
import type { RelatedSubject } from "../../api_types.ts";
import type { Contract, Milestone } from "../../ledger/deal/contract.ts";
import { type HistoryRow, historyOf } from "../../ledger/history.ts";
import { isoDay } from "../../time.ts";

export interface Unsettled {
  readonly id: string;
  readonly contract: Contract;
  readonly n: number;
  readonly milestone: Milestone;
  /** After the end of the month. */
  readonly settledMs?: number;
}

export type Account = RelatedSubject<Shape<"AccountState">>;
export type Hold = RelatedSubject<Shape<"HoldState">>;

/** Most have not changed since, so their histories need not be asked for. */
export async function balanceBefore(
  { subject, fields, last }: Account,
  endMs: number,
  signal: AbortSignal,
): Promise<bigint> {
  if (Number(last.time_ms) < endMs) return BigInt(fields.balance_minor);
  const query = new URLSearchParams({ to: isoDay(endMs), order: "desc", limit: "1" });
  const { rows } = await ask<{ rows: HistoryRow<{ balance_minor?: string }>[] }>(
    `/v1/history/${subject}?${query}`,
    { signal },
  );
  return BigInt(rows[0]?.fields.balance_minor ?? 0);
}

export async function heldBefore(
  { subject, fields, last }: Hold,
  endMs: number,
  signal: AbortSignal,
): Promise<bigint> {
  const amount = requiredAmount(fields, "amount_minor");
  if (Number(last.time_ms) < endMs) return fields.status === "live" ? amount : 0n;
  const history = await historyOf<{ amount_minor?: string }>(subject, signal);
  const before = (history?.rows ?? []).filter(({ time_ms }) => Number(time_ms) < endMs);
  const placed = before.findLast(({ type }) => type === effects.holdPlaced);
  const isOver = before.at(-1)?.type === effects.holdEnded;
  return placed && !isOver ? BigInt(placed.fields.amount_minor ?? 0) : 0n;
}

const effects = { holdPlaced: 1901, holdEnded: 1903, settled: 1702 };

export const milestonesOf = ({ id, fields: contract }: { id: string; fields: Contract }): Unsettled[] =>
  contract.milestones.map((milestone, index) => ({ id, contract, n: index + 1, milestone }));

export async function unsettledBefore(
  { id, fields, last }: RelatedSubject<Contract>,
  endMs: number,
  signal: AbortSignal,
): Promise<Unsettled[]> {
  const accepted = milestonesOf({ id, fields }).filter(({ milestone }) => {
    const isAccepted = milestone.status === "accepted" || milestone.status === "settled";
    return isAccepted && Number(milestone.accepted_at_s) * 1000 < endMs;
  });
  const open = accepted.filter(({ milestone }) => milestone.status === "accepted");
  if (open.length === accepted.length || Number(last.time_ms) < endMs) return open;
  const history = await historyOf<{ n?: number }>(`contract/${id}`, signal);
  const settledLater = accepted.flatMap((one) => {
    const row = history?.rows.find(({ type, fields }) => type === effects.settled && fields.n === one.n);
    const settledMs = Number(row?.time_ms ?? 0);
    return settledMs >= endMs ? [{ ...one, settledMs }] : [];
  });
  return [...open, ...settledLater];
}
