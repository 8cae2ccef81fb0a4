// Selects income lines by a query, as in "#/income/2026-05/lines?place=account&cause=refunds".
import { to } from "../../address.ts";
import { causeOf, type Line } from "../../ledger/income/lines.ts";
import type { Statement } from "./load.ts";

export const facets = {
  product: (line: Line): string => line.product,
  /** Empty for a guarantee. */
  buyer: (line: Line): string => line.sale && line.party,
  place: (line: Line): string => line.place,
  cause: (line: Line): string => causeOf(line),
};

export type Facet = keyof typeof facets;
export type Selection = Partial<Record<Facet, string>>;
export const facetNames = Object.keys(facets) as Facet[];

export const selectionIn = (query: URLSearchParams): Selection =>
  Object.fromEntries([...query].filter(([name]) => Object.hasOwn(facets, name)));

export const select = (lines: readonly Line[], selection: Selection): Line[] =>
  lines.filter((line) =>
    facetNames.every((name) => !(name in selection) || selection[name] === facets[name](line)),
  );

export const linesAddress = ({ period, query }: Statement, selection: Selection = {}) =>
  to("income", period, "lines", { ...query, ...selection });

export function groupLines(lines: readonly Line[], keyOf: (line: Line) => string): Map<string, Line[]> {
  const groups = new Map<string, Line[]>();
  for (const line of lines) {
    const key = keyOf(line);
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)?.push(line);
  }
  return groups;
}

export const distinct = (lines: readonly Line[], keyOf: (line: Line) => string) =>
  [...new Set(lines.map(keyOf))].filter(Boolean);
