// Searches, filters and sorts the catalogue according to the query of its address.

import { plainAmount } from "circula";
import { count } from "../../amount.ts";
import type { FacetOption } from "../../components/Facet.tsx";
import { locale } from "../../language.ts";
import { badgeKinds } from "../../ledger/assessments/Badges.tsx";
import { words as assessmentWords } from "../../ledger/assessments/words.ts";
import { choiceTitle, codeLabel } from "../../ledger/words.ts";
import type { Choice, Entry } from "./load.ts";
import { words } from "./words.ts";

export const maxQueryLength = 200;

const term = (value: string) => ({ value, label: choiceTitle(value) });
const code = (list: "categories" | "purposes", value: string) => ({
  value,
  label: codeLabel(list, value) ?? value,
});
const purposesOf = ({ offer }: Entry) => offer.purposes.map((value) => code("purposes", value));

const facets = {
  category: ({ details }) => (details.category ? [code("categories", details.category)] : []),
  kind: ({ product }) => (product.kind ? [term(product.kind)] : []),
  assessed: ({ attestations }) =>
    badgeKinds(attestations).map((value) => ({ value, label: assessmentWords().badges[value] })),
  standard: ({ attestations }) =>
    attestations.flatMap(({ scope }) =>
      scope?.standard ? { value: scope.standard, label: scope.standard } : [],
    ),
  price: (entry) => [priceBand(entry)],
  delivery: ({ details }) => details.modes?.map(term) ?? [],
  supplier: ({ supplier }) => [supplier],
  exchange: ({ exchange }) => [exchange],
} satisfies Record<string, (entry: Entry) => Choice[]>;

type FacetName = keyof typeof facets;
const facetNames = Object.keys(facets) as FacetName[];
/** A buyer who selects several assessments requires all of them. */
const isCumulative = (name: FacetName) => name === "assessed" || name === "standard";

/** In currency units. A band includes its upper bound. */
const priceBounds = [1_000, 10_000, 50_000, 100_000];

function priceBand({ offer: { price_minor, currency } }: Entry): Choice {
  const say = words();
  if (price_minor === "0") return { value: "0", label: say.free };
  const price = Number(plainAmount(BigInt(price_minor), currency));
  const low = priceBounds.findLast((bound) => bound < price) ?? 0;
  const high = priceBounds.find((bound) => bound >= price);
  const label = high ? `${count(low)}–${count(high)} ${currency}` : say.over(`${count(low)} ${currency}`);
  return { value: `${currency}-${low}`, label };
}

const folded = (text: string) => text.normalize("NFKC").toLowerCase();

/** Adds the facet values and the searchable text, in the current language. */
export function indexed(entry: Entry) {
  const { title, details, product, supplier } = entry;
  const labels = [supplier, ...facets.category(entry), ...facets.delivery(entry), ...purposesOf(entry)].map(
    ({ label }) => label,
  );
  const texts = [
    title,
    choiceTitle(product.kind),
    details.description,
    details.coverage,
    details.data_items,
    labels,
  ];
  const choices = Object.fromEntries(facetNames.map((name) => [name, facets[name](entry)])) as Record<
    FacetName,
    Choice[]
  >;
  return { ...entry, choices, text: folded(texts.flat().join(" ")) };
}

export type Indexed = ReturnType<typeof indexed>;

function tally(choices: readonly Choice[]): Map<string, number> {
  const totals = new Map<string, number>();
  for (const { value } of choices) totals.set(value, (totals.get(value) ?? 0) + 1);
  return totals;
}

/** The most common purposes or, if listings name none, some product names. */
export function exampleQueries(entries: readonly Entry[]): string[] {
  const common = [...tally(entries.flatMap(purposesOf))].sort((a, b) => b[1] - a[1]);
  const queries =
    common.length > 0
      ? common.map(([value]) => code("purposes", value).label)
      : entries.map(({ title }) => title);
  return [...new Set(queries)].slice(0, 4);
}

export function search(entries: readonly Indexed[], query: URLSearchParams) {
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  // Chinese has no spaces between words, so it is matched in pairs of characters.
  const terms =
    folded(query.get("q") ?? "")
      .slice(0, maxQueryLength)
      .match(/\p{sc=Han}{1,2}|[^\p{sc=Han}\p{P}\s]+/gu) ?? [];
  const found = entries.filter(({ text }) => terms.every((word) => text.includes(word)));
  const passes = (entry: Indexed, name: FacetName) => {
    const has = (wanted: string) => entry.choices[name].some(({ value }) => value === wanted);
    return (
      !query.has(name) || (isCumulative(name) ? query.getAll(name).every(has) : query.getAll(name).some(has))
    );
  };
  const filtered = (except?: FacetName) =>
    found.filter((entry) => facetNames.every((name) => name === except || passes(entry, name)));

  // A facet's counts ignore its own selection if its options are alternatives.
  const optionsOf = (name: FacetName): FacetOption[] => {
    const selected = query.getAll(name);
    const totals = tally(
      filtered(isCumulative(name) ? undefined : name).flatMap(({ choices }) => choices[name]),
    );
    const labels = new Map(
      entries.flatMap(({ choices }) => choices[name]).map(({ value, label }) => [value, label]),
    );
    return [...new Set([...totals.keys(), ...selected])]
      .map((value) => ({
        value,
        label: labels.get(value) ?? value,
        matches: totals.get(value) ?? 0,
        isSelected: selected.includes(value),
      }))
      .sort((a, b) =>
        name === "price" ? compare(a.value, b.value) : b.matches - a.matches || compare(a.label, b.label),
      );
  };

  const byPrice = ({ offer: a }: Entry, { offer: b }: Entry) =>
    compare(a.currency, b.currency) || Number(a.price_minor) - Number(b.price_minor);
  const orders = {
    newest: (a, b) => Number(b.offer.from_s) - Number(a.offer.from_s),
    name: (a, b) => compare(a.title, b.title),
    "price-asc": byPrice,
    "price-desc": (a, b) => byPrice(b, a),
  } satisfies Record<string, typeof byPrice>;
  const sort =
    (Object.keys(orders) as (keyof typeof orders)[]).find((name) => name === query.get("sort")) ?? "newest";
  return {
    sort,
    results: filtered().sort(orders[sort]),
    facets: facetNames.map((name) => ({ name, options: optionsOf(name) })),
  };
}
