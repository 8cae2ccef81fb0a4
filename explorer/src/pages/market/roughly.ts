// Rounded figures for summaries. Tables have the exact amounts.

import { roughFigure, share } from "../../amount.ts";
import { locale } from "../../language.ts";

/** "84m CNY" or "8400万元" */
export function roughMoney(amountMinor: bigint, currency: string): string {
  const unit = locale() === "zh-CN" && currency === "CNY" ? "元" : `\u00a0${currency}`;
  return roughFigure(Number(amountMinor), currency) + unit;
}

export const signedPercent = (change: number) =>
  `${change > 0 ? "+" : change < 0 ? "−" : ""}${share(Math.abs(change) * 10_000)}`;

/** "45%" */
export function percent(part: number | bigint, whole: number | bigint): string {
  return share(Math.round((Number(part) / Number(whole)) * 100) * 10_000);
}
