// Amounts of money: whole minor units in messages, "9,000,000.00 CNY" for people. Exact in both directions.
import { currencyDecimals } from "../generated/values.ts";
import { LedgerError } from "./problem.ts";

const largest = 2n ** 63n - 1n;

/** Undefined for a currency that is newer than the table; records may have any text in its place. */
function decimalsOf(currency: string): number | undefined {
  return Object.hasOwn(currencyDecimals, currency) ? currencyDecimals[currency] : undefined;
}

/** "9000000.00"; "123450 minor units" of an unknown currency. */
export function plainAmount(minor: bigint, currency: string): string {
  const decimals = decimalsOf(currency);
  const digits = (minor < 0n ? -minor : minor).toString();
  const sign = minor < 0n ? "-" : "";
  if (decimals === undefined) return `${sign}${digits} minor units`;
  if (decimals === 0) return sign + digits;
  const padded = digits.padStart(decimals + 1, "0");
  return `${sign}${padded.slice(0, -decimals)}.${padded.slice(-decimals)}`;
}

/** "9,000,000.00 CNY" */
export function amountText(minor: bigint, currency: string): string {
  const [whole = "", ...part] = plainAmount(minor, currency).split(".");
  const known = decimalsOf(currency) !== undefined;
  const grouped = known ? whole.replaceAll(/\B(?=(?:\d{3})+$)/g, ",") : whole;
  return `${[grouped, ...part].join(".")} ${currency}`;
}

/** Minor units of an amount in major units: "6000", "6000.5", "6,000.50" or "6,000.50 CNY". */
export function parseAmount(text: string, currency: string): bigint {
  const decimals = decimalsOf(currency) ?? 0;
  const refuse = (why: string) => {
    const example = 1_250_000n * 10n ** BigInt(decimals);
    const forms = `${plainAmount(example, currency)} or ${amountText(example, currency)}`;
    return new LedgerError("E_USAGE", `"${text}" ${why}: type it as ${forms}`);
  };
  const [number = "", ...unit] = text.split(" ");
  if (unit.length > 0 && unit.join(" ") !== currency) throw refuse(`is no amount in ${currency}`);
  const [, whole = "", part = ""] = /^(\d+|\d{1,3}(?:,\d{3})+)(?:\.(\d+))?$/.exec(number) ?? [];
  if (whole === "") throw refuse("is no amount");
  if (part.length > decimals) throw refuse(`has more than the ${decimals} decimal places of ${currency}`);
  const mayBeFraction = decimals >= 3 ? /^\d+,\d+$/ : /^0\d*,\d+$/;
  if (decimals > 0 && mayBeFraction.test(number)) throw refuse("may have a decimal comma");
  const minor = BigInt(whole.replaceAll(",", "") + part.padEnd(decimals, "0"));
  if (minor === 0n) throw refuse("is nothing");
  if (minor > largest) throw refuse("is too much");
  return minor;
}
