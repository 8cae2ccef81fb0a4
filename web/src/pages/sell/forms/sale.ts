// The ledger state on which a revenue split and a listing depend.

import type { Shape } from "circula";
import { hasStandingOffers } from "circula/internal";
import standard from "../../../../../definitions/contract_defaults.json";
import { ask } from "../../../api.ts";
import type { Status } from "../../../api_types.ts";
import { soleArbitrator } from "../../../forms/kinds/standing_offers.ts";
import { homeExchange, lookUp } from "../../../forms/lookup.ts";
import type { Choice } from "../../../forms/model.ts";
import { isProduct, loadTitles } from "../../../ledger/holdings.ts";
import { subjectsOfTitles } from "../../../ledger/offers.ts";
import { publicSubjects, subjectsById } from "../../../ledger/queries.ts";
import { type Agreement, type Progress, type Seller, versionInForce } from "../../../selling/progress.ts";
import type { Source } from "./sources.ts";

export type Sale = Awaited<ReturnType<typeof loadSale>>;

/** Of a certified title or, without `progress`, of a product that the seller will make from `sources`. */
export async function loadSale(
  { oid, nowMs, rules }: Seller,
  progress: Progress | undefined,
  sources: readonly Source[],
  signal: AbortSignal,
) {
  const { title, agreement } = progress ?? {};
  const version = versionInForce(agreement, nowMs);
  const [right, royalties, current, home, product, forum, { fees = [] }] = await Promise.all([
    title && lookUp<Shape<"RightState">>(`right/${title.id}/O`),
    requiredRoyalties(title ? [title] : sources, signal),
    agreement && loadTerms(`${agreement.id}/${version || agreement.fields.versions.length}`),
    homeExchange(oid),
    title && isProduct(title.id)
      ? lookUp<Shape<"ProductVersionState">>(`product/${title.id}/${title.fields.versions}`)
      : undefined,
    hasStandingOffers(rules) ? soleArbitrator() : undefined,
    ask<Status>("/v1/status", { signal }),
  ]);
  const holders = title ? (right?.holders ?? []) : [{ oid, ppm: 1_000_000 }];
  const currency = agreement?.fields.currency ?? royalties[0]?.currency ?? standard.currency;
  const exchanges = await exchangesFor(currency, signal);
  const preferred = [...(current?.terms?.steps ?? []).map(({ percent }) => percent?.payee), home];
  const exchange = preferred.find((code) => exchanges.some(([id]) => id === code)) ?? exchanges[0]?.[0];
  const { description } = product ?? {};
  return {
    holders,
    royalties,
    current,
    isAgreed: version > 0,
    currency,
    exchanges,
    exchange,
    /** By exchange, as the node reports them. The seller types any other. */
    fees: new Map(fees.map((fee) => [fee.exchange, fee.rate_ppm])),
    description,
    forum,
  };
}

async function loadTerms(version: string) {
  const read = async (kind: string) =>
    (await lookUp<Shape<"AgreementVersionState">>(`${kind}/${version}`))?.terms;
  const published = await read("agreement");
  const confidential = !published?.steps?.length;
  return { terms: confidential ? await read("terms") : published, confidential };
}

/** `currency` is undefined if the source has no revenue agreement, and so cannot receive its royalty yet. */
async function requiredRoyalties(titles: readonly Pick<Source, "id" | "royaltyPpm">[], signal: AbortSignal) {
  const owed = titles.map(async ({ id, royaltyPpm = 0 }) => [
    { input: id, royalty_ppm: royaltyPpm },
    ...((await lookUp<Shape<"TitleState">>(`title/${id}`))?.licensed ?? []),
    ...((await lookUp<Shape<"RoyaltiesState">>(`royalties/${id}`))?.royalties ?? []),
  ]);
  const rates = new Map<string, number>();
  for (const { input = "", royalty_ppm = 0 } of (await Promise.all(owed)).flat())
    if (royalty_ppm > (rates.get(input) ?? 0)) rates.set(input, royalty_ppm);
  const [sources, agreements] = await Promise.all([
    loadTitles([...rates.keys()], signal),
    subjectsOfTitles<Agreement["fields"]>("agreement", rates.keys(), signal),
  ]);
  return sources.map(({ id, name }) => ({
    id,
    name,
    ppm: rates.get(id) ?? 0,
    currency: agreements.find(({ fields }) => fields.product === id)?.fields.currency,
  }));
}

/** The active exchanges that have a settlement bank for the currency. */
async function exchangesFor(currency: string, signal: AbortSignal): Promise<Choice[]> {
  const banks = (await publicSubjects("bank/", signal)).map(({ id }) => id.split("/"));
  const codes = banks.flatMap(([exchange = "", settled]) => (settled === currency ? exchange : []));
  const exchanges = await subjectsById<Shape<"OrgState">>("org", codes, signal);
  return exchanges
    .filter(({ fields }) => fields.status === "active")
    .map(({ id, fields }) => [id, fields.profile?.name ?? id]);
}
