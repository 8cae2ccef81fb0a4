import type { Shape } from "circula";
import type { Source } from "../../forms/model.ts";
import { organisations } from "../../forms/sources.ts";
import { loadParticipants } from "../../ledger/clearing.ts";
import { subjectFields } from "../../ledger/queries.ts";

/** Organisations with an account at the exchange, including guests (docs/reference/records/clearing.md, "Guests"). */
export const depositors = (exchange: string, currency: string): Source => ({
  ...organisations(),
  dependsOn: ["exchange", "currency"],
  async list(by) {
    const { signal } = new AbortController();
    const [participants, config] = await Promise.all([
      loadParticipants(currency, signal),
      subjectFields<Shape<"Successors">>("config/successors", signal),
    ]);
    const inCharge = (first: string) =>
      (config?.successors ?? []).reduce(
        (current, { oid, duty, successor = "" }) =>
          duty === "exchange" && oid === current ? successor : current,
        first,
      );
    const homes = (participants.has(exchange) ? [...participants.keys()] : [exchange]).map(inCharge);
    return organisations(undefined, (admitting) => homes.includes(inCharge(admitting))).list(by, []);
  },
});
