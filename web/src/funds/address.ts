import { to } from "../address.ts";

export interface AccountAt {
  readonly exchange: string;
  readonly currency: string;
}

/** The instructions for depositing a missing amount. */
export const addFundsAddress = ({ exchange, currency }: AccountAt, missingMinor: bigint) =>
  to("balance", { add: "1", exchange, currency, minor: String(missingMinor) });
