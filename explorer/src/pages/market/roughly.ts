// Rounded figures for summaries. Tables have the exact amounts.

import { plainAmount } from "circula";
import { share } from "../../amount.ts";
import { locale } from "../../language.ts";

const threeDigits = { notation: "compact", maximumSignificantDigits: 3 } as const;

/** "84m CNY" or "8400万元" */
export function roughMoney(amountMinor: bigint, currency: string): string {
  const unit = locale() === "zh-CN" && currency === "CNY" ? "元" : `\u00a0${currency}`;
  return roughFigure(Number(amountMinor), currency) + unit;
}

export const signedPercent = (change: number) =>
  `${change > 0 ? "+" : change < 0 ? "−" : ""}${share(Math.abs(change) * 10_000)}`;

/** "84m", beside a line of a picture. */
export function roughFigure(amountMinor: number, currency: string): string {
  const amount = Number(plainAmount(BigInt(Math.round(amountMinor)), currency));
  return new Intl.NumberFormat(locale(), threeDigits).format(amount);
}

/** "45 %" */
export function percent(part: number | bigint, whole: number | bigint): string {
  return share(Math.round((Number(part) / Number(whole)) * 100) * 10_000);
}

/** The distance between grid lines: 1, 2 or 5 times a power of ten, for at most five intervals. */
export function gridStep(most: number): number {
  const power = 10 ** Math.floor(Math.log10(most / 5));
  return [1, 2, 5, 10].map((by) => by * power).find((step) => most / step <= 5) ?? most;
}
