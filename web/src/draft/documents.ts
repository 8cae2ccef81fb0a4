import { type LedgerRecord, objectText } from "circula";
import { toView } from "circula/internal";
import { documentDigests } from "../documents/fields.ts";
import { portalsOf } from "../documents/portals.ts";
import { createdBy } from "./created.ts";

export const viewOf = ({ bodyType, body }: LedgerRecord) => (bodyType && body ? toView(bodyType, body) : {});

/** A record's documents, decoded from its bytes, and the way to them. */
export function documentsIn(record: LedgerRecord) {
  const view = viewOf(record);
  const json = JSON.stringify(view);
  const operation = record.bodyType?.fields.find(({ name, oneof }) => oneof && name in view)?.name;
  const firstKey = /"first_key":"(\w+)"/.exec(json)?.[1];
  return {
    digests: documentDigests(view),
    owner: `${record.bodyType?.name}.${operation}`,
    // The licence of an admission is in the application for its first key.
    source: firstKey ? `thread/${firstKey}` : `approval/${objectText("approval", createdBy(record))}`,
    portals: () => portalsOf(json, /"exchange":"(\w+)"/.exec(json)?.[1]),
  };
}
