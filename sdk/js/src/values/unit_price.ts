// Unit prices, in millionths of a minor unit: 70000 of CNY is "0.0007 CNY".
import { currencyDecimals } from "../generated/values.ts";
import { amountText } from "./amount.ts";
import { LedgerError } from "./problem.ts";

const microDigits = 6;
const microsPerMinor = 1_000_000n;

/** With at least the currency's decimal places. */
export function unitPriceText(micros: bigint, currency: string): string {
  if (micros < 0n) return `-${unitPriceText(-micros, currency)}`;
  const fraction = `${micros % microsPerMinor}`.padStart(microDigits, "0").replace(/0+$/, "");
  return amountText(micros / microsPerMinor, currency).replace(/^\S+/, (figure) =>
    fraction && !figure.includes(".") ? `${figure}.${fraction}` : figure + fraction,
  );
}

/** Reads "0.0007" or "0.0007 CNY" exactly. */
export function parseUnitPrice(text: string, currency: string): bigint {
  const places = (Number(currencyDecimals[currency]) || 0) + microDigits;
  const [, whole, fraction = "", unit = currency] = /^(\d+)(?:\.(\d*))?(?: (\w+))?$/.exec(text) ?? [];
  if (whole && fraction.length <= places && unit === currency)
    return BigInt(whole + fraction.padEnd(places, "0"));
  throw new LedgerError(
    "E_USAGE",
    `expected a unit price in ${currency} with at most ${places} decimal places, such as 0.0007, found "${text}"`,
  );
}
