// A movement in the terms of the statement's CSV file.

import { type ObjectKind, objectText } from "circula";
import { fromHex } from "circula/internal";
import type { CsvLine } from "../../ledger/statement_csv.ts";
import { wordFor } from "../../ledger/words.ts";
import type { Movement } from "./load.ts";

/** The command's values, used in either language. */
const englishCauses = {
  funds_in: "deposit",
  deposit_corrected: "deposit corrected",
  move: "move between exchanges",
  clearing: "clearing payment",
  settle: "sale",
  refund: "refund",
  period_close: "guarantee",
  hold: "reserved for a contract",
  hold_voided: "reservation released",
  hold_expired: "reservation expired",
  waiver: "debt waived",
  payout: "payout ordered",
  payout_paid: "payout paid",
  payout_returned: "payout returned",
  seizure: "seizure",
  other: "other",
};

/** By cause: the total that it belongs to, and the object that its reference names, unless that is a record. */
const kinds: Readonly<Record<string, readonly [string, ObjectKind?]>> = {
  funds_in: ["deposits"],
  deposit_corrected: ["deposits"],
  move: ["moves between exchanges"],
  clearing: ["clearing payments", "cycle"],
  hold: ["reserved for contracts", "contract"],
  hold_voided: ["reservations released", "contract"],
  hold_expired: ["reservations expired", "contract"],
  settle: ["sales", "event"],
  waiver: ["waivers", "waiver"],
  refund: ["refunds"],
  seizure: ["seizures", "seizure"],
  period_close: ["guarantees"],
  payout: ["payouts ordered", "payout"],
  payout_paid: ["payouts paid", "payout"],
  payout_returned: ["payouts returned", "payout"],
};

export function csvLine(movement: Movement, exchange: string): CsvLine {
  const { timeMs, cause, counter, reference, amountMinor } = movement;
  const [kind, usual] = kinds[cause] ?? ["other"];
  // Under rules 1 a deposit is only a record.
  const object = counter.startsWith("deposit/") ? "deposit" : usual;
  return {
    ...movement,
    postedMs: timeMs,
    what: wordFor(englishCauses, cause),
    kind,
    group: amountMinor < 0n ? "out" : "in",
    exchange,
    reference: object ? idText(object, reference) : reference,
  };
}

export function idText(kind: ObjectKind, hex: string): string {
  const id = fromHex(hex);
  return id ? objectText(kind, id) : hex;
}
