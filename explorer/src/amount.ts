// Amounts come as decimal strings of minor units and stay integers: 123450 fen are "1,234.50".

import { amountText, plainAmount } from "circula";
import { locale } from "./language.ts";

/** "1,234.50", for columns whose heading names the currency. */
export function figure(amountMinor: bigint | string, currency: string): string {
  return money(amountMinor, currency).slice(0, -currency.length - 1);
}

/** "1,234.50 CNY", for sentences; never broken between the two. */
export function money(amountMinor: bigint | string, currency: string): string {
  return amountText(BigInt(amountMinor), currency).replace("-", "−").replaceAll(" ", "\u00a0");
}

/** "84m" or "8400万" */
export function roughFigure(amountMinor: number, currency: string): string {
  const amount = Number(plainAmount(BigInt(Math.round(amountMinor)), currency));
  return new Intl.NumberFormat(locale(), { notation: "compact", maximumSignificantDigits: 3 }).format(amount);
}

/** "70%", "33.3333%": parts per million, as rights and shares have them. */
export function share(ppm: number | string): string {
  const parts = BigInt(ppm);
  const fraction = (parts % 10_000n).toString().padStart(4, "0").replace(/0+$/, "");
  return `${parts / 10_000n}${fraction && `.${fraction}`}%`;
}

/** Shares of one column, each with as many digits as the others need, so that the points stand below each other. */
export function alignedShares(column: readonly (number | undefined)[]): (ppm: number | undefined) => string {
  const digits = Math.max(0, ...column.map((ppm) => share(ppm ?? 0).match(/\.(\d+)/)?.[1]?.length ?? 0));
  return (ppm) => (ppm ? `${(ppm / 10_000).toFixed(digits)}%` : "—");
}

export function count(number: bigint | number | string): string {
  return new Intl.NumberFormat(locale()).format(BigInt(number));
}
