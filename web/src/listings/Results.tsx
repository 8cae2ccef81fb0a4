import { X } from "lucide-preact";
import { useRef } from "preact/hooks";
import { readAddress, to } from "../address.ts";
import { count } from "../amount.ts";
import { ask } from "../api.ts";
import { Answer } from "../components/Answer.tsx";
import { Button } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { Facet } from "../components/Facet.tsx";
import { Columns, Disclosure, Grid } from "../components/Layout.tsx";
import { Pager } from "../components/Pager.tsx";
import { useIsPhone, useMedia } from "../components/screen.ts";
import { UserText } from "../components/UserText.tsx";
import { useLoaded } from "../loaded.ts";
import { words } from "./catalogue_words.ts";
import { EntryTile } from "./EntryTile.tsx";
import { facetOptions } from "./facets.ts";
import { type Browsed, browsePath, type Collection, type Order } from "./load.ts";
import { ProductTile } from "./ProductTile.tsx";

function addressWith(query: URLSearchParams): string {
  const { page, path } = readAddress(location.hash);
  // The link must open the catalogue for members too, whose home page is another one.
  return `${to(page || "catalogue", ...path)}?${query}`;
}

export function setParameter(name: string, values: readonly string[]): void {
  const { query } = readAddress(location.hash);
  query.delete("page");
  query.delete(name);
  for (const value of values) query.append(name, value);
  location.hash = addressWith(query);
}

function toggle(name: string, value: string): void {
  const values = readAddress(location.hash).query.getAll(name);
  setParameter(name, values.includes(value) ? values.filter((other) => other !== value) : [...values, value]);
}

interface Props {
  readonly of: Collection;
  readonly query: URLSearchParams;
}

export function Results({ of, query }: Props) {
  const size = useIsPhone() ? 6 : 12;
  const page = Number(/^[1-9]\d{0,5}$/.exec(query.get("page") ?? "") ?? 1) - 1;
  const sort = of.orders.find((name) => name === query.get("sort")) ?? "newest";
  const path = browsePath(of, query, { sort, offset: String(page * size), limit: String(size) });
  const loaded = useLoaded(
    async (signal) => ({ found: await ask<Browsed>(path, { signal }), page, size }),
    [path],
  );
  // The filters keep their focus while the next results load.
  const shown = useRef(loaded.value);
  shown.current = loaded.value ?? shown.current;
  return (
    <Answer of={{ ...loaded, value: shown.current }} isPart>
      {(value) => <Matches of={of} query={query} sort={sort} {...value} />}
    </Answer>
  );
}

function Matches({
  of,
  query,
  sort,
  found,
  page,
  size,
}: Props & { sort: Order; found: Browsed; page: number; size: number }) {
  const say = words();
  const isListing = of.fixed.kind === "listing";
  const total = (isListing ? say.results : say.entryResults)(count(found.total));
  const isEmpty = page * size >= found.total;
  const facets = of.facets.map((name) => ({ name, options: facetOptions(found, name, query.getAll(name)) }));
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
          <Disclosure title={say.filters} done={say.show(total)}>
            {filters}
          </Disclosure>
        )
      }
    >
      <div class="spread">
        <div class="row">
          <strong role="status">{total}</strong>
          {selected}
        </div>
        <select
          aria-label={say.sort}
          value={sort}
          onChange={(event) => setParameter("sort", [event.currentTarget.value])}
        >
          {of.orders.map((value) => (
            <option key={value} value={value}>
              {say.orders[value]}
            </option>
          ))}
        </select>
      </div>
      {isEmpty && (
        <EmptyState
          title={isListing ? say.noMatch : say.noEntries}
          action={
            <Button href={addressWith(new URLSearchParams(isListing ? {} : { tab: "entries" }))}>
              {isListing ? say.showAll : say.showEntries}
            </Button>
          }
        >
          {say.noMatchHint}
        </EmptyState>
      )}
      <Grid>
        {found.listings.map((entry) => (
          <ProductTile key={entry.id} entry={entry} />
        ))}
        {found.entries.map((entry) => (
          <EntryTile key={entry.id} entry={entry} hasStatus={of.facets.includes("status")} />
        ))}
      </Grid>
      {!isEmpty && found.total > size && (
        <Pager
          page={page}
          size={size}
          total={found.total}
          onTurn={(next) => setParameter("page", [String(next + 1)])}
        />
      )}
    </Columns>
  );
}
