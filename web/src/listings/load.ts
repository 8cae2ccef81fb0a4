import type { Shape } from "circula";
import { ask } from "../api.ts";
import type { SearchAnswer } from "../api_types.ts";
import { codeLabel } from "../ledger/words.ts";
import { type FacetName, nodeFacet } from "./facets.ts";

export type Browsed = Shape<"Browsed">;
export type Order = "newest" | "name" | "price-asc" | "price-desc";

export interface Collection {
  /** Parameters of GET /v1/browse that the user cannot change. */
  readonly fixed: Readonly<Record<string, string>> & { readonly kind: "listing" | "catalogue" };
  readonly facets: readonly FacetName[];
  readonly orders: readonly Order[];
}

export const listings: Collection = {
  fixed: { kind: "listing" },
  facets: ["category", "kind", "assessed", "standard", "price", "delivery", "supplier", "exchange"],
  orders: ["newest", "name", "price-asc", "price-desc"],
};

export const entries: Collection = {
  fixed: { kind: "catalogue" },
  facets: ["attribute", "delivery", "provider"],
  orders: ["newest", "name"],
};

export const searchText = (query: URLSearchParams) => (query.get("q") ?? "").slice(0, 200);

export function browsePath(
  { fixed, facets }: Collection,
  query: URLSearchParams,
  rest: Record<string, string>,
) {
  const filters = facets
    .filter((name) => query.has(name))
    .map((name) => [nodeFacet(name), query.getAll(name).join()]);
  return `/v1/browse?${new URLSearchParams({ ...Object.fromEntries(filters), ...fixed, q: searchText(query), ...rest })}`;
}

/** The number of matches in each part of the catalogue, before filters. */
export async function loadOverview(q: string, signal: AbortSignal) {
  const browse = (collection: Collection, limit: string) =>
    ask<Browsed>(browsePath(collection, new URLSearchParams({ q }), { limit }), { signal });
  const [listed, entered, titles] = await Promise.all([
    browse(listings, q ? "0" : "4"),
    browse(entries, "0"),
    // This search has a lower length limit and needs OpenCC. The linked search page explains its errors.
    q
      ? ask<SearchAnswer>(`/v1/search?${new URLSearchParams({ q, kind: "asset,product" })}`, {
          signal,
        }).catch(() => undefined)
      : undefined,
  ]);
  const found = titles?.total ?? titles?.found.length ?? 0;
  const totals = { listings: listed.total, entries: entered.total, titles: found };
  return { q, totals, titles, listed };
}

/** The most common purposes or, if listings name none, some product names. */
export function exampleQueries({ facets, listings: newest }: Browsed): string[] {
  const queries =
    facets
      .find(({ name }) => name === "purpose")
      ?.options.map(({ value }) => codeLabel("purposes", value) ?? value) ??
    newest.map(({ product }) => product.title ?? "");
  return [...new Set(queries)].slice(0, 4);
}
