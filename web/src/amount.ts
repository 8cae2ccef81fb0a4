// Amounts come as decimal strings of minor units and stay integers: 123450 fen are "1,234.50".

import { amountText } from "circula";
import { plainAmount, unitPriceText } from "circula/internal";
import { language, locale } from "./language.ts";

const isYuan = (currency: string) => currency === "CNY" && language() === "zh";

/** Follows a figure or an input. Chinese pages write 元, and the code of any other currency. */
export const currencyUnit = (currency: string) => (isYuan(currency) ? "元" : currency);

/** Names a currency by itself, as in a list of choices. */
export const currencyName = (currency: string) => (isYuan(currency) ? "人民币" : currency);

/** "Amount (CNY)" or "金额（元）" */
export const titleWithUnit = (title: string, currency: string) =>
  language() === "zh" ? `${title}（${currencyUnit(currency)}）` : `${title} (${currency})`;

/** Appends the unit to a formatted number. */
export const withUnit = (number: string, currency: string) =>
  isYuan(currency) ? `${number}元` : `${number}\u00a0${currency}`;

const withoutCode = (text: string) => text.replace(/ \S*$/, "").replace("-", "−").replaceAll(" ", "\u00a0");

/** "1,234.50", for columns whose heading names the currency. */
export const figure = (amountMinor: bigint | string, currency: string) =>
  withoutCode(amountText(BigInt(amountMinor), currency));

/** "1,234.50 CNY" or "1,234.50元" */
export const money = (amountMinor: bigint | string, currency: string) =>
  withUnit(figure(amountMinor, currency), currency);

/** "1,234.50 CNY" in either language, as released CSV files have it. */
export const moneyWithCode = (amountMinor: bigint | string, currency: string) =>
  `${figure(amountMinor, currency)}\u00a0${currency}`;

/** For prices: "24万元" or "1.5亿元" where two decimals lose nothing, and otherwise the same as `money`. */
export function shortMoney(amountMinor: bigint | string, currency: string): string {
  const fen = BigInt(amountMinor);
  for (const [unit, size] of isYuan(currency) ? Object.entries({ 亿: 10n ** 10n, 万: 10n ** 6n }) : [])
    if (fen >= size && (fen * 100n) % size === 0n)
      return `${figure((fen * 100n) / size, currency).replace(/\.?0+$/, "")}${unit}元`;
  return money(fen, currency);
}

/** "0.0007 CNY" for 70,000 millionths of a minor unit. */
export const unitPrice = (micros: bigint | string, currency: string) =>
  withUnit(withoutCode(unitPriceText(BigInt(micros), currency)), currency);

/** "84m" or "8400万" */
export function roughFigure(amountMinor: number, currency: string): string {
  const amount = Number(plainAmount(BigInt(Math.round(amountMinor)), currency));
  return new Intl.NumberFormat(locale(), { notation: "compact", maximumSignificantDigits: 3 }).format(amount);
}

/** "84m CNY", "8400万元" or "1.26亿元", for key figures whose exact amounts are in a table. */
export const roughMoney = (amountMinor: bigint, currency: string) =>
  withUnit(roughFigure(Number(amountMinor), currency), currency);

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

/** Both languages group digits alike, and `Intl.NumberFormat` is slow to start. */
export function count(number: bigint | number | string): string {
  return String(BigInt(number)).replaceAll(/\B(?=(\d{3})+$)/g, ",");
}

/** "3 KiB" or "1.5 GiB" */
export function byteSize(bytes: number): string {
  const [unit, size] =
    bytes < 2 ** 20
      ? ["KiB", Math.ceil(bytes / 1024)]
      : bytes < 2 ** 30
        ? ["MiB", bytes / 2 ** 20]
        : ["GiB", bytes / 2 ** 30];
  return `${size.toLocaleString(locale(), { maximumFractionDigits: 1 })}\u00a0${unit}`;
}

export const sum = (amounts: readonly bigint[]) => amounts.reduce((total, amount) => total + amount, 0n);
