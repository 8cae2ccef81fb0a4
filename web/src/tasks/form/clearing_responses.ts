import { requiredAmount } from "circula";
import { plainAmount } from "circula/internal";
import type { Responder } from "./response.ts";

const report =
  (operation: "paid" | "received"): Responder =>
  ({ id, payment, currency, ...item }) => [
    {
      kind: `clearing ${operation}`,
      fixed: {
        [`${operation}.cycle`]: id,
        [`${operation}.from`]: payment?.from,
        [`${operation}.to`]: payment?.to,
        [`${operation}.amount_minor`]: plainAmount(requiredAmount(item, "amountMinor"), currency),
      },
      each: [`${operation}.bank_reference`],
    },
  ];

export const clearingResponders: Readonly<Record<string, Responder>> = {
  cut_cycle: ({ currency }) => [{ kind: "clearing cut", fixed: { "cut.currency": currency } }],
  pay_clearing: report("paid"),
  receive_clearing: report("received"),
};
