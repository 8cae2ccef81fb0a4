import { unitPriceText } from "circula";

/** "0.0007 CNY" for 70,000 millionths of a minor unit. */
export const unitPrice = (micros: bigint | string, currency: string) =>
  unitPriceText(BigInt(micros), currency).replaceAll(" ", "\u00a0");
