import { LedgerError, referenceDigest, type Shape, toHex } from "circula";
import { orUndefined } from "../or_undefined.ts";

/** The digest that a record stores for a typed reference. Undefined if the text is empty or invalid. */
export function digestOf(text: string): Shape<"DataDigest"> | undefined {
  const found = orUndefined(() => referenceDigest(text), LedgerError);
  return found && { ...found, digest: toHex(found.digest) };
}
