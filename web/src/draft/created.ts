import { type Acceptance, type Delivery, type LedgerRecord, toHex } from "circula";

/** The id of the object that a record creates, if any, and of the record's signature request. */
export const createdBy = ({ id }: LedgerRecord): Uint8Array => id.slice(0, 16);

/** A completed delivery can be terminated only after its rejection. */
export function followsRejection(record: LedgerRecord, earlier: LedgerRecord): boolean {
  if (record.name !== "DELIVERY" || earlier.name !== "ACCEPTANCE" || !record.body || !earlier.body)
    return false;
  const [end, judgement] = [record.body as Delivery, earlier.body as Acceptance];
  const isSame = toHex(end.contract) === toHex(judgement.contract) && end.milestone === judgement.milestone;
  return Boolean(isSame && end.terminate && judgement.reject);
}

export const dependsOn = (record: LedgerRecord, earlier: LedgerRecord) =>
  toHex(record.fields.body).includes(toHex(createdBy(earlier))) || followsRejection(record, earlier);
