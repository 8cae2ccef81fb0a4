// Renders the subscription that the node reports for a contract.
import type { Shape } from "circula";
import { lastMoment } from "../time.ts";
import { words } from "./words.ts";

export type Subscription = Shape<"Subscription">;

export const isRunning = ({ status }: Subscription) => status === "running" || status === "cancelled";

export function paidUntilText({ status, paid_until_ms }: Subscription): string {
  const say = words().subscription;
  if (status === "unfunded") return say.unfunded;
  if (!paid_until_ms) return say.noUpdates;
  const last = lastMoment(Number(paid_until_ms));
  return status === "running" ? last : status === "cancelled" ? say.cancelled(last) : say.ended(last);
}

/** Empty unless the deal is a subscription. */
export const paidUntilRow = (subscription: Subscription | undefined) =>
  [words().subscription.paidUntil, subscription && paidUntilText(subscription)] as const;
