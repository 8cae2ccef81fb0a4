import type { Shape } from "circula";
import { ask } from "../../api.ts";
import { type HistoryRow, historyOf } from "../../ledger/history.ts";
import { askNames } from "../../ledger/known_names.ts";
import type { KnownNames } from "../../ledger/Named.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { boundsOf, monthOf } from "../../statements/periods.ts";

type Posted = Shape<"Posted">;

export const accountKinds = ["bank", "fund", "avail", "susp", "claw", "due"] as const;

export interface AccountId {
  readonly kind: (typeof accountKinds)[number];
  readonly oid: string;
  readonly exchange: string;
  readonly currency: string;
}

/** One line of a log entry. */
export interface Movement {
  readonly entry: bigint;
  readonly timeMs: string;
  /** The ledger's cause, "deposit_corrected", "seizure", "waiver" or "other". */
  readonly cause: string;
  /** In hex: the payout, contract, event or close that it is about. */
  readonly reference: string;
  /** The subject on the other side. */
  readonly counter: string;
  /** The owner of that subject if it is an account or a position, or empty. */
  readonly party: string;
  readonly amountMinor: bigint;
  readonly balanceMinor: bigint;
}

export interface Statement extends AccountId {
  readonly period: string;
  readonly subject: string;
  readonly movements: readonly Movement[];
  readonly openingMinor: bigint;
  readonly closingMinor: bigint;
  readonly names: KnownNames;
  readonly nowMs: number;
}

export async function readStatement(
  id: AccountId,
  chosen: string | undefined,
  signal: AbortSignal,
): Promise<Statement> {
  const nowMs = await ledgerTime(signal);
  const period = chosen ?? monthOf(nowMs);
  const subject = `account/${id.kind}/${id.oid}@${id.exchange}/${id.currency}`;
  const { from, to } = boundsOf(period);
  const before = new URLSearchParams({ to: from, order: "desc", limit: "1" });
  const [history, earlier] = await Promise.all([
    historyOf<Posted>(subject, signal, { from, to }),
    ask<{ rows: HistoryRow<Posted>[] }>(`/v1/history/${subject}?${before}`, { signal }),
  ]);
  const movements = (history?.rows ?? []).flatMap((row) => movementsOf(row, id.kind));
  const openingMinor = BigInt(earlier.rows[0]?.fields.balance_minor ?? 0);
  return {
    ...id,
    period,
    subject,
    movements,
    openingMinor,
    closingMinor: movements.at(-1)?.balanceMinor ?? openingMinor,
    names: await askNames([id.exchange, ...movements.map(({ party }) => party)], []),
    nowMs,
  };
}

/** Clearing has no cause on the ledger, so its lines are recognised by their counter subjects. */
const clearingCauses: Readonly<Record<string, string>> = { position: "move", cycle: "clearing" };

export function movementsOf(
  { index, time_ms, fields }: HistoryRow<Posted>,
  kind: AccountId["kind"],
): Movement[] {
  const { reference = "", lines = [], balance_minor = "0" } = fields;
  const cause =
    fields.cause ??
    ["seizure", "waiver"].find((name) => lines[0]?.counter?.startsWith(`${name}/`)) ??
    "other";
  const isDebt = kind === "claw" || kind === "due";
  let balanceMinor = lines.reduce(
    (rest, { amount_minor = "0" }) => rest - BigInt(amount_minor),
    BigInt(balance_minor),
  );
  return lines.map(({ amount_minor = "0", counter = "" }) => {
    const amountMinor = BigInt(amount_minor);
    balanceMinor += amountMinor;
    // Reversing a deposit reduces a balance and increases a debt.
    const isCorrection = cause === "funds_in" && (isDebt ? amountMinor > 0n : amountMinor < 0n);
    return {
      entry: BigInt(index),
      timeMs: time_ms,
      cause: isCorrection ? "deposit_corrected" : (clearingCauses[counter.split("/")[0] ?? ""] ?? cause),
      reference,
      counter,
      party: /^(?:account\/[^/]*|position)\/([^@/]*)/.exec(counter)?.[1] ?? "",
      amountMinor,
      balanceMinor,
    };
  });
}
