import { LedgerError, referenceDigest, type Shape, toHex } from "circula";

/** The digest that a record stores for a typed reference. Undefined if the text is empty or invalid. */
export function digestOf(text: string): Shape<"DataDigest"> | undefined {
  try {
    const { digest, ...rest } = referenceDigest(text);
    return { ...rest, digest: toHex(digest) };
  } catch (fault) {
    if (fault instanceof LedgerError) return undefined;
    throw fault;
  }
}
