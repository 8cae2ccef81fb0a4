import { type LedgerRecord, objectText } from "circula";
import { createdBy } from "./created.ts";
import { bodyOf } from "./requests.ts";

/** A new contract among the records, and the amendment that gives it another price at once. */
export function contractIn(records: readonly LedgerRecord[]) {
  const record = records.find((one) => bodyOf({ record: one }, "Contract")?.sign);
  const sign = record && bodyOf({ record }, "Contract")?.sign;
  if (!record || !sign) return undefined;
  const id = objectText("contract", createdBy(record));
  const amend = records
    .map((one) => bodyOf({ record: one }, "Contract")?.amend)
    .findLast((one) => one?.contract === id);
  return { id, sign, amend };
}
