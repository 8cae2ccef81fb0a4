// The standard terms of a subscription, which `circula buy --months` drafts too (docs/reference/folders.md).
import standard from "../../../../definitions/contract_defaults.json";
import { offsetMs } from "../../time.ts";
import { endOfDayAfter } from "./schedule.ts";

export interface SubscriptionOrder {
  readonly months: number;
  readonly totalMinor: bigint;
  /** The midnight from which its months count. */
  readonly startS: number;
}

const daySeconds = 86_400;

export const isSubscription = (unit: string | undefined, modes: readonly string[] = []) =>
  unit === "month" && modes.some((mode) => mode === "file" || mode === "report");

/** Never before the order, and a buyer cannot postpone it by keeping its order open for longer. */
export const subscriptionStart = (orderedMs: number, openUntilS: number, nowMs: number) =>
  Math.max(
    endOfDayAfter(orderedMs, 0),
    Math.min(openUntilS - standard.order_days * daySeconds, endOfDayAfter(nowMs, 0)),
  );

/** The fewest months per period with which a contract has room for all milestones. */
export const shortestPeriod = (months: number) => Math.ceil(months / standard.ledger.milestones_max);

/** The exclusive end of a milestone's updates. A contract without days to cure has the default. */
export const periodEnd = (dueS: string | number, cureDays = 0) =>
  BigInt(Number(dueS) - (cureDays || standard.subscription.cure_days) * daySeconds);

/** A day that the month lacks becomes its last. */
function monthsLater(timeS: number, months: number): number {
  const date = new Date(timeS * 1000 + offsetMs);
  const [day, month] = [date.getUTCDate(), date.getUTCMonth() + months];
  date.setUTCMonth(month + 1, 0);
  date.setUTCDate(Math.min(day, date.getUTCDate()));
  return (date.getTime() - offsetMs) / 1000;
}

export function standardTerms(
  { months, totalMinor, startS }: SubscriptionOrder,
  periodMonths = shortestPeriod(months),
  snapshotMonths = periodMonths,
) {
  const { cure_days, licence_days } = standard.subscription;
  const updated = months - snapshotMonths;
  const periods = Array.from({ length: Math.ceil(updated / periodMonths) }, (_, at) => {
    const elapsed = Math.min((at + 1) * periodMonths, updated);
    return {
      amountMinor: (totalMinor * BigInt(elapsed - at * periodMonths)) / BigInt(months),
      dueS: monthsLater(startS, elapsed) + cure_days * daySeconds,
    };
  });
  const snapshot = {
    amountMinor: periods.reduce((rest, { amountMinor }) => rest - amountMinor, totalMinor),
    dueS: startS + standard.order_days * daySeconds,
  };
  const last = periods.at(-1);
  const licenceEndS = last
    ? last.dueS + licence_days * daySeconds
    : startS + standard.licence_days * daySeconds;
  return { milestones: [snapshot, ...periods], licenceEndS };
}
