import type { Shape } from "circula";
import { lacksFiles } from "../../hosting/missing.ts";
import { loadAttestations } from "../../ledger/assessments/reports.ts";
import { clearingPartners } from "../../ledger/clearing.ts";
import { isStanding } from "../../ledger/deal/standing_offer.ts";
import type { OperatedFields, OperationFields } from "../../ledger/operation/terms.ts";
import { ifFound, ledgerTime, readSubject } from "../../ledger/queries.ts";
import { restrictionOf } from "../../ledger/restriction/load.ts";
import { standingOf } from "../../ledger/standing.ts";
import type { Offer } from "../../listings/offer.tsx";

export type ProductPage = Awaited<ReturnType<typeof loadListing>>;

export async function loadListing(id: string, reader: string | undefined, signal: AbortSignal) {
  const listing = await readSubject<Offer>(`listing/${encodeURIComponent(id)}`, signal);
  const offer = listing.fields;
  const isMissing = lacksFiles(listing.id, offer.exchange);
  const [operated, details, product, version, right, restriction, nowMs, attestations, standing] =
    await Promise.all([
      ifFound(readSubject<OperatedFields>(`operated/${offer.product}`, signal)),
      ifFound(readSubject<Shape<"ListingDetails">>(`listing_details/${listing.id}`, signal)),
      readSubject<Shape<"ProductState">>(`product/${offer.product}`, signal),
      readSubject<Shape<"ProductVersionState">>(`product/${offer.product}/${offer.product_version}`, signal),
      readSubject<Shape<"RightState">>(`right/${offer.product}/O`, signal),
      offer.status === "listed" ? restrictionOf(`listing/${listing.id}`) : undefined,
      ledgerTime(signal),
      // A node that is rebuilding its views must still take orders.
      loadAttestations(`product/${offer.product}`, signal).catch(() => undefined),
      ifFound(readSubject<Shape<"OfferState">>(`offer/${listing.id}`, signal)),
    ]);
  const tariff =
    offer.model === "tiered"
      ? await readSubject<Shape<"TariffState">>(`tariff/${listing.id}/${offer.price_version}`, signal)
      : undefined;
  const operation =
    operated && (await readSubject<OperationFields>(`operation/${operated.fields.operation_id}`, signal));
  // Any member can order public data for a public purpose, without an account.
  const cheapest = operated ? ({ ...offer, model: "free" } as const) : offer;
  const sellers = right.fields.holders?.map(({ oid = "" }) => oid) ?? [];
  return {
    id: listing.id,
    offer,
    standing: isStanding(standing?.fields) ? standing?.fields : undefined,
    tariff: tariff?.fields.tariff,
    details: details?.fields ?? {},
    registration: product.fields,
    product: version.fields.description ?? {},
    registeredMs: version.last.time_ms,
    sellers,
    operated: operated?.fields,
    purposes: offer.purposes.length > 0 ? offer.purposes : (operation?.fields.purposes ?? []),
    attestations,
    // Orders for a public purpose are free, and remain possible.
    status: standingOf(listing).replace("over_cap", "listed"),
    isOverCap: standingOf(listing) === "over_cap",
    restriction,
    lacksFiles: await isMissing,
    obstacle: reader ? await obstacleFor(reader, cheapest, sellers, signal) : undefined,
    nowMs,
    subjects: [listing, standing, details, operated, operation, tariff, product, version, right].filter(
      (subject) => subject !== undefined,
    ),
  };
}

/** Anticipates the refusals that no input can fix. The dry run before signing applies the full rules. */
async function obstacleFor(buyer: string, offer: Offer, sellers: readonly string[], signal: AbortSignal) {
  if (sellers.length === 1 && sellers[0] === buyer) return { reason: "ownProduct" } as const;
  if (offer.model === "free") return undefined;
  if (offer.exchange === buyer) return { reason: "ownExchange" } as const;
  const { admitted_by: exchange } = (await readSubject<Shape<"OrgState">>(`org/${buyer}`, signal)).fields;
  if (!exchange || exchange === offer.exchange) return undefined;
  if ((await clearingPartners(offer.exchange, offer.currency, signal)).includes(exchange)) return undefined;
  const config = await ifFound(readSubject<Shape<"Successors">>("config/successors", signal));
  // An exchange that has exited passes its members on, so the dry run decides for them.
  const hasSuccessor = config?.fields.successors?.some(
    ({ oid, duty }) => oid === exchange && duty === "exchange",
  );
  return hasSuccessor ? undefined : ({ reason: "otherExchange", exchange } as const);
}
