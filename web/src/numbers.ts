// Reads typed numbers exactly. Each reader returns undefined for text that is invalid or ambiguous.
import { currencyDecimals } from "circula/internal";

const maxAmount = 9_000_000_000_000_000n;
export const wholePpm = 1_000_000n;

/** Not NFKC, which would turn "10²" into "102". */
export const halfWidth = (text: string) =>
  text
    .replaceAll(/[！-～]/g, (wide) => wide.normalize("NFKC"))
    .replaceAll("。", ".")
    .trim();

/** The number multiplied by 10 to the power of `decimals`. */
export function readDecimal(text: string, decimals: number): bigint | undefined {
  const plain = halfWidth(text).replaceAll(/\p{Zs}/gu, " ");
  const [, whole, , fraction = ""] =
    /^(\d+|[1-9]\d{0,2}([, ])\d{3}(?:\2\d{3})*)(?:\.(\d+))?$/.exec(plain) ?? [];
  const mayBeDecimalComma = decimals >= 3 && /^\d+,\d+$/.test(plain);
  if (!whole || fraction.length > decimals || mayBeDecimalComma) return undefined;
  return BigInt(whole.replaceAll(/\D/g, "") + fraction.padEnd(decimals, "0"));
}

/** A whole number, which can end in 万 or 亿, and in 次. */
export function readCount(text: string): bigint | undefined {
  const [, number = "", scale] = /^(.*?)\s*([万亿]?)次?$/.exec(text.trim()) ?? [];
  return readDecimal(number, scale === "亿" ? 8 : scale ? 4 : 0);
}

export const decimalsOf = (currency: string) =>
  (Object.hasOwn(currencyDecimals, currency) && currencyDecimals[currency]) || 0;

function withoutCurrency(text: string, currency: string): string {
  const number = currency === "CNY" ? halfWidth(text).replace(/^[¥￥]|元$/, "") : halfWidth(text);
  return number.endsWith(currency) ? number.slice(0, -currency.length) : number;
}

/** Returns minor units. */
export function readAmount(text: string, currency: string): bigint | undefined {
  const minor = readDecimal(withoutCurrency(text, currency), decimalsOf(currency));
  return minor !== undefined && minor <= maxAmount ? minor : undefined;
}

/** Returns millionths of a minor unit. */
export const readUnitPrice = (text: string, currency: string) =>
  readDecimal(withoutCurrency(text, currency), decimalsOf(currency) + 6);

/** Returns parts per million. */
export function readPercent(text: string): bigint | undefined {
  const ppm = readDecimal(halfWidth(text).replace(/%$/, ""), 4);
  return ppm !== undefined && ppm <= wholePpm ? ppm : undefined;
}
