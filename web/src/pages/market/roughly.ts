// Rounded figures for summaries. Tables have the exact amounts.

import { share } from "../../amount.ts";

export const signedPercent = (change: number) =>
  `${change > 0 ? "+" : change < 0 ? "−" : ""}${share(Math.abs(change) * 10_000)}`;

/** "45%" */
export function percent(part: number | bigint, whole: number | bigint): string {
  return share(Math.round((Number(part) / Number(whole)) * 100) * 10_000);
}
