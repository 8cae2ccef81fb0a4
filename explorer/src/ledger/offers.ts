// Listings, joined with their products.
import type { Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import { loadTitles, type Title } from "./holdings.ts";
import { subjectsOfTitles } from "./lookup.ts";
import { relatedTo } from "./queries.ts";

export type Listing = RelatedSubject<Shape<"ListingState">>;

export interface Offer {
  readonly product: Title;
  readonly listing: Listing;
}

export const isLive = ({ fields }: Listing) => fields.status === "listed" || fields.status === "suspended";

/** The listings of `products` and, if `oid` is an exchange, the listings at that exchange. */
export async function loadOffers(
  oid: string,
  products: readonly string[],
  signal: AbortSignal,
): Promise<Offer[]> {
  const [own, hosted] = await Promise.all([
    subjectsOfTitles<Listing["fields"]>("listing", products, signal),
    relatedTo<Listing["fields"]>(`org/${oid}`, ["listing"], signal),
  ]);
  const listings = [...own.filter(({ fields }) => fields.exchange !== oid), ...hosted];
  const titles = await loadTitles(
    listings.map(({ fields }) => fields.product),
    signal,
  );
  const byId = new Map(titles.map((title) => [title.id, title]));
  return listings.flatMap((listing) => {
    const product = byId.get(listing.fields.product);
    return product ? [{ product, listing }] : [];
  });
}
