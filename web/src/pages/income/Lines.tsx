import { shownText } from "circula/internal";
import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { IncomeTable } from "../../ledger/income/IncomeTable.tsx";
import { words as lineWords } from "../../ledger/income/words.ts";
import { type KnownNames, soldId } from "../../ledger/Named.tsx";
import { wordFor } from "../../ledger/words.ts";
import { words } from "../../statements/words.ts";
import type { Statement } from "./load.ts";
import { type Facet, facetNames, facets, type Selection, select } from "./selection.ts";
import { Unverified } from "./Unverified.tsx";

const any = "*";

export function facetLabel(facet: Facet, value: string, names: KnownNames): string {
  const say = words();
  if (facet === "place") return wordFor(lineWords().places, value);
  if (facet === "cause") return wordFor(say.causes, value);
  if (facet === "buyer") return names.nameOf(value) ?? (value || say.causes.guarantees);
  return names.nameOf(value) ?? (soldId(value, names) || say.noProduct);
}

export function Lines({
  of,
  path,
  selection,
}: {
  of: Statement;
  path: readonly string[];
  selection: Selection;
}) {
  const say = words();
  const { oid, period, lines, currency, names, proven, nowMs } = of;
  const isFiltered = Object.keys(selection).length > 0;
  // A new path would reload the page and move the focus.
  const address = (chosen: Selection) => to("income", ...path, { ...of.query, tab: "lines", ...chosen });
  const filter = (facet: Facet) => {
    const { [facet]: chosen, ...others } = selection;
    const options = [...new Set(lines.map(facets[facet]).concat(chosen ?? []))]
      .map((value) => [value, shownText(facetLabel(facet, value, names))] as const)
      .sort((a, b) => a[1].localeCompare(b[1]));
    const choose = (value: string) =>
      location.assign(address(value === any ? others : { ...others, [facet]: value }));
    return (
      <Select
        label={say.facets[facet]}
        value={chosen ?? any}
        options={[[any, say.all], ...options]}
        onChange={choose}
      />
    );
  };
  return (
    <section class="stack">
      <h2>
        <Unverified parts="lines">{say.tabs.lines}</Unverified>
      </h2>
      <FilterBar>
        {facetNames.map(filter)}
        {isFiltered && <Button href={address({})}>{say.clear}</Button>}
      </FilterBar>
      <IncomeTable
        lines={select(lines, selection)}
        currency={currency}
        names={names}
        balances={isFiltered ? undefined : proven?.income && { ...proven.income, nowMs }}
        file={`income-${period}`}
        saleAt={(sale) => to("sale", sale, { org: oid })}
      />
    </section>
  );
}
