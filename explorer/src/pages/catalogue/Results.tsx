import { X } from "lucide-preact";
import { readAddress, to } from "../../address.ts";
import { count } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Facet } from "../../components/Facet.tsx";
import { Columns, Disclosure, Grid } from "../../components/Layout.tsx";
import { usePaged } from "../../components/Pager.tsx";
import { useIsPhone, useMedia } from "../../components/screen.ts";
import { UserText } from "../../components/UserText.tsx";
import { ProductTile } from "./ProductTile.tsx";
import { type Indexed, search } from "./search.ts";
import { words } from "./words.ts";

export function setParameter(name: string, values: readonly string[]): void {
  const { query } = readAddress(location.hash);
  query.delete(name);
  for (const value of values) query.append(name, value);
  // The link must open the catalogue for members too, whose home page is another one.
  location.hash = `${to("catalogue")}?${query}`;
}

function toggle(name: string, value: string): void {
  const values = readAddress(location.hash).query.getAll(name);
  setParameter(name, values.includes(value) ? values.filter((other) => other !== value) : [...values, value]);
}

export function Results({ entries, query }: { entries: readonly Indexed[]; query: URLSearchParams }) {
  const isPhone = useIsPhone();
  const { results, facets, sort } = search(entries, query);
  const { items, pager } = usePaged(results, isPhone ? 8 : 12, String(query));
  const say = words();
  const filters = facets.map(({ name, options }) => (
    <Facet key={name} title={say.facets[name]} options={options} onToggle={(value) => toggle(name, value)} />
  ));
  const selected = facets.flatMap(({ name, options }) =>
    options
      .filter(({ isSelected }) => isSelected)
      .map(({ value, label }) => (
        <Button icon={X} label={say.remove(label)} onClick={() => toggle(name, value)}>
          <UserText text={label} most={label.length} />
        </Button>
      )),
  );
  const isWide = useMedia("(min-width: 64rem)");
  return (
    <Columns
      sideFirst
      side={
        isWide ? (
          filters
        ) : (
          <Disclosure title={say.filters} done={say.show(say.results(count(results.length)))}>
            {filters}
          </Disclosure>
        )
      }
    >
      <div class="spread">
        <div class="row">
          <strong role="status">{say.results(count(results.length))}</strong>
          {selected}
        </div>
        <select
          aria-label={say.sort}
          value={sort}
          onChange={(event) => setParameter("sort", [event.currentTarget.value])}
        >
          {Object.entries(say.orders).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </div>
      {results.length === 0 && (
        <EmptyState title={say.noMatch} action={<Button href={to("catalogue")}>{say.showAll}</Button>}>
          {say.noMatchHint}
        </EmptyState>
      )}
      <Grid>
        {items.map((entry) => (
          <ProductTile key={entry.id} entry={entry} />
        ))}
      </Grid>
      {pager}
    </Columns>
  );
}
