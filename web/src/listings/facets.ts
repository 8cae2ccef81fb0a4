import type { Shape } from "circula";
import { count, withUnit } from "../amount.ts";
import type { FacetOption } from "../components/Facet.tsx";
import { language, locale } from "../language.ts";
import { words as assessmentWords } from "../ledger/assessments/words.ts";
import { words as sharingWords } from "../ledger/sharing/words.ts";
import { choiceTitle, codeLabel, wordFor } from "../ledger/words.ts";
import { words } from "./catalogue_words.ts";

/** A facet's name in the address. */
export type FacetName = keyof ReturnType<typeof words>["facets"];

export const nodeFacet = (name: FacetName) =>
  name === "kind" ? "type" : name === "provider" ? "supplier" : name;

/** The bands of GET /v1/browse, in currency units. */
const priceBounds = [1_000, 10_000, 50_000, 100_000];

function priceLabel(band: string): string {
  const say = words();
  const [, currency = "", low] = /^([A-Z]{3})-(\d+)$/.exec(band) ?? [];
  if (band === "on_request") return say.onRequest;
  if (!low) return band === "0" ? say.free : band === "metered" ? say.metered : band;
  const high = priceBounds.find((bound) => bound > Number(low));
  const bound = (amount: number) =>
    language() === "zh" && amount >= 10_000 ? `${amount / 10_000}万` : count(amount);
  return high
    ? withUnit(`${bound(Number(low))}–${bound(high)}`, currency)
    : say.over(withUnit(bound(Number(low)), currency));
}

const labels: Partial<Record<FacetName, (value: string) => string | undefined>> = {
  category: (value) => codeLabel("categories", value),
  kind: choiceTitle,
  assessed: (value) => wordFor(assessmentWords().badges, value),
  price: priceLabel,
  delivery: choiceTitle,
  attribute: (value) => wordFor(sharingWords().attributes, value),
  status: (value) => wordFor(sharingWords().statuses, value),
};

export function facetOptions(
  { facets }: Shape<"Browsed">,
  name: FacetName,
  selected: readonly string[],
): FacetOption[] {
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  return (facets.find((facet) => facet.name === nodeFacet(name))?.options ?? [])
    .map((option) => ({
      ...option,
      label: option.name || labels[name]?.(option.value) || option.value,
      isSelected: selected.includes(option.value),
    }))
    .sort((a, b) =>
      name === "price" ? compare(a.value, b.value) : b.matches - a.matches || compare(a.label, b.label),
    );
}
