import { type LedgerRecord, toHex } from "circula";

/** The id of the object that a record creates, if any, and of the record's signature request. */
export const createdBy = ({ id }: LedgerRecord): Uint8Array => id.slice(0, 16);

export const dependsOn = (record: LedgerRecord, earlier: LedgerRecord) =>
  toHex(record.fields.body).includes(toHex(createdBy(earlier)));
