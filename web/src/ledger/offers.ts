// Listings, joined with their products.

import type { Shape } from "circula";
import type { RelatedSubject } from "../api_types.ts";
import { loadTitles, type Title } from "./holdings.ts";
import { titleSubject } from "./names.ts";
import { publicSubjects, relatedTo } from "./queries.ts";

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

/** Above this number of objects, all subjects of the kind are listed and filtered. */
const lookupsMax = 50;

/** The listings or agreements of the given assets and products. */
export async function subjectsOfTitles<Fields extends { product: string }>(
  kind: "listing" | "agreement",
  ids: Iterable<string>,
  signal: AbortSignal,
) {
  const wanted = new Set(ids);
  const lists =
    wanted.size > lookupsMax
      ? [publicSubjects<Fields>(`${kind}/`, signal)]
      : Array.from(wanted, (id) => relatedTo<Fields>(titleSubject(id), [kind], signal));
  return (await Promise.all(lists)).flat().filter(({ fields }) => wanted.has(fields.product));
}
