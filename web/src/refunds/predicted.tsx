// Reads the node's dry run of a cancellation or a refund.
import { sum } from "../amount.ts";
import type { Prediction } from "../draft/new_record.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { listed } from "../listed.ts";
import { lastValid } from "../time.ts";
import { words } from "./words.ts";

type Values = Partial<Record<"amount_minor" | "to_s" | "subject", string>>;

const valuesOf = ({ forecast }: Prediction, code: string): Values[] =>
  forecast.flatMap(({ consequences = [] }) =>
    consequences.flatMap((one) => (one.code === code ? [one.values] : [])),
  );

export const predictedMinor = (of: Prediction, code: "returned" | "unpaid") =>
  sum(valuesOf(of, code).map(({ amount_minor = "0" }) => BigInt(amount_minor)));

/** The last day of the calls or updates, after the last record. Undefined if the dry run reports no end. */
export function predictedAccess(of: Prediction): string | undefined {
  const say = words();
  for (const code of ["calls_end", "updates_end"] as const) {
    const last = valuesOf(of, code).at(-1);
    if (last) return last.to_s ? say[code].on(lastValid(last.to_s)) : say[code].now;
  }
  return valuesOf(of, "ended").some(({ subject }) => subject === "licence") ? say.accessEnds : undefined;
}

export const furtherSigners = ({ others }: Prediction) =>
  others.length > 0 && listed(others.map((oid) => <Organisation oid={oid} />));
