// The figures that a signer checks before signing a stage: its totals, and the rows that it leaves out.

import type { LedgerRecord, Shape } from "circula";
import { rowList } from "circula/internal";
import { money } from "../../amount.ts";
import { Facts } from "../../components/Facts.tsx";
import { bodyOf, offerIn } from "../../draft/requests.ts";
import { subjectsWithIds } from "../../ledger/queries.ts";
import { importWord } from "./definition.ts";
import type { PlannedRow } from "./plan.ts";
import { words } from "./words.ts";

interface Amount {
  readonly currency?: string | undefined;
  readonly amount_minor?: string | undefined;
}

/** What only a signer who has the file knows about a stage. */
export interface StageRows {
  readonly included: readonly PlannedRow[];
  /** By status. */
  readonly omitted: ReadonlyMap<string, readonly PlannedRow[]>;
}

/** The prices in the bytes to be signed. A new price has its listing's currency. */
export async function signedAmounts(
  records: readonly LedgerRecord[],
  signal: AbortSignal,
): Promise<Amount[]> {
  const changes = records.flatMap((record) => bodyOf({ record }, "Listing")?.price ?? []);
  const listings = await subjectsWithIds<Shape<"ListingState">>(
    "listing",
    changes.map(({ listing = "" }) => listing),
    signal,
  );
  const currencies = new Map(listings.map(({ id, fields }) => [id, fields.currency]));
  const prices = [
    ...records.flatMap((record) => offerIn({ record }) ?? []),
    ...changes.map(({ listing = "", price_minor }) => ({ price_minor, currency: currencies.get(listing) })),
  ];
  return prices.map(({ currency, price_minor }) => ({ currency, amount_minor: price_minor }));
}

function totalText(amounts: readonly Amount[]): string {
  const totals = new Map<string, bigint>();
  for (const { currency = "", amount_minor = 0 } of amounts)
    totals.set(currency, (totals.get(currency) ?? 0n) + BigInt(amount_minor));
  return Array.from(totals, ([currency, total]) => money(total, currency)).join(" + ");
}

const amountsIn = (rows: readonly PlannedRow[] = []) => rows.flatMap(({ amount }) => amount ?? []);

/** `signed` is undefined for a statement, whose table has its totals. */
export function Totals({
  signed,
  rows,
}: {
  signed: readonly Amount[] | undefined;
  rows: StageRows | undefined;
}) {
  const say = words();
  const strong = (text: string) => text && <strong>{text}</strong>;
  // A product's earlier stages contain no price, but they lead to its listing.
  const prices = signed?.length === 0 ? amountsIn(rows?.included) : (signed ?? []);
  const omitted = Array.from(rows?.omitted ?? [], ([status, some]) => {
    const numbers = rowList(some.map(({ row }) => row));
    return [
      say.leftOut(importWord("statuses", status)),
      say.rowsWith(numbers, totalText(amountsIn(some))),
    ] as const;
  });
  return <Facts rows={[[say.priceTotal, strong(totalText(prices))], ...omitted]} />;
}
