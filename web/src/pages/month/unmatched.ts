// Finds the bank's unmatched money among a reconciliation's differences. It explains them, and never removes one.

import { type Comparison, plainAmount } from "circula/internal";
import type { Statement } from "circula/reconciliation";
import { findLines, withLines } from "../../draft/transfers/lines.ts";
import { digestOf } from "../../forms/reference.ts";
import type { Books } from "./load.ts";

export type Unmatched = ReadonlyMap<Statement["lines"][number], "open" | "returned">;

/** Only the bank's finance keys can read the portal's list. */
export async function findUnmatched(
  { differences }: Comparison,
  { exchange, currency, isBank }: Books,
  signal: AbortSignal,
): Promise<Unmatched> {
  const credits = differences.flatMap(({ line, movement }) =>
    line && !movement && line.amountMinor > 0n
      ? { line, digests: line.references.flatMap((text) => digestOf(text)?.digest ?? []) }
      : [],
  );
  if (!isBank || credits.length === 0) return new Map();
  const digests = credits.flatMap((credit) => credit.digests);
  // The reconciliation must not depend on the portal.
  const found = await withLines(exchange, (portal) => findLines(portal, { digests }, signal)).catch(() => "");
  const listed =
    typeof found === "string"
      ? []
      : found.lines.filter((one) => one.currency === currency && one.match === "none");
  const statuses = new Map(
    listed.map((one) => [`${digestOf(one.reference)?.digest} ${one.amount}`, one.status]),
  );
  return new Map(
    credits.flatMap(({ line, digests: own }) => {
      const amount = plainAmount(line.amountMinor, currency);
      const status = own.map((digest) => statuses.get(`${digest} ${amount}`)).find(Boolean);
      return status && status !== "closed" ? [[line, status] as const] : [];
    }),
  );
}
