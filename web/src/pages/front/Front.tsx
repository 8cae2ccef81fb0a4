import { to } from "../../address.ts";
import { count, roughMoney } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Grid } from "../../components/Layout.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { useIsPhone } from "../../components/screen.ts";
import { UserText } from "../../components/UserText.tsx";
import { words as catalogueWords } from "../../listings/catalogue_words.ts";
import { facetOptions } from "../../listings/facets.ts";
import { Operators } from "../../listings/Operators.tsx";
import { categoryIcon, ProductTile } from "../../listings/ProductTile.tsx";
import { useLoaded } from "../../loaded.ts";
import { portals } from "../../portal/client.ts";
import { ExchangeContact, inLanguage } from "../../portal/Operator.tsx";
import { words as portalWords } from "../../portal/words.ts";
import { type Listed, loadFeatured, loadFigures, loadNewest } from "./load.ts";
import { words } from "./words.ts";

/** A visitor's home page. */
export default function Front() {
  const say = words();
  const newest = useLoaded(loadNewest, []);
  const featured = useLoaded(loadFeatured, []).value ?? [];
  const isPhone = useIsPhone();
  const shelf = isPhone ? 2 : 4;
  const shown = featured.slice(0, isPhone ? shelf : undefined);
  return (
    <>
      <Welcome />
      <MarketFigures onSale={newest.value?.total} />
      <Answer of={newest} isPart>
        {(found) => {
          const categories = facetOptions(found, "category", []).slice(0, 3 * shelf);
          const others = found.listings.filter(({ id }) => !shown.some((one) => one.id === id));
          if (found.total === 0) return <EmptyState title={catalogueWords().empty} />;
          return (
            <>
              {categories.length > 0 && (
                <nav class="actions" aria-label={say.categories}>
                  {categories.map(({ value, label, matches }) => (
                    <Button
                      key={value}
                      icon={categoryIcon(value)}
                      href={to("catalogue", { category: value })}
                    >
                      <UserText text={label} /> <span class="quiet">{count(matches)}</span>
                    </Button>
                  ))}
                </nav>
              )}
              <Shelf title={say.featured} listings={shown} />
              <Shelf title={say.newest} listings={others.slice(0, shelf)} />
            </>
          );
        }}
      </Answer>
      <ExchangeContact intro={catalogueWords().request} />
      <Operators />
    </>
  );
}

function Welcome() {
  const say = words();
  const portal = useLoaded(portals, []).value?.find(({ admits }) => admits);
  const invitation = portal && inLanguage(portal.invitation);
  return (
    <div class="welcome">
      <div class="stack">
        <PageHeader title={say.title}>{say.summary}</PageHeader>
        <SearchField
          isLarge
          hint={catalogueWords().searchHint}
          onSearch={(q) => location.assign(q ? to("catalogue", { q }) : to("catalogue"))}
        />
        {portal && (
          <p class="row">
            {invitation && <UserText text={invitation} most={500} />}
            <Button href={to("join")}>{portalWords().apply}</Button>
          </p>
        )}
      </div>
      <section>
        <h2>{say.howToBuy}</h2>
        <ol>
          {Object.values(say.steps).map(({ title, note }) => (
            <li key={title}>
              <strong>{title}</strong> <span class="quiet">{note}</span>
            </li>
          ))}
        </ol>
        <a href={to("help")}>{say.help}</a>
      </section>
    </div>
  );
}

/** Omits zeros, which a new market has for months. */
function MarketFigures({ onSale = 0 }: { onSale: number | undefined }) {
  const say = words();
  const { certified = 0, deals = 0, valueMinor = 0n, currency = "" } = useLoaded(loadFigures, []).value ?? {};
  const figures = [
    onSale > 0 && [say.onSale, count(onSale), to("catalogue")],
    certified > 0 && [say.certified, count(certified), to("market")],
    deals > 0 && [say.deals, count(deals), to("market")],
    valueMinor > 0n && [say.volume, roughMoney(valueMinor, currency), to("market")],
  ].filter((figure) => figure !== false);
  return (
    <dl class="plain-figures">
      {figures.map(([label, value, href = ""]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd class="key-value">
            <a href={href}>{value}</a>
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Shelf({ title, listings }: { title: string; listings: readonly Listed[] }) {
  if (listings.length === 0) return null;
  return (
    <section class="stack">
      <div class="spread">
        <h2>{title}</h2>
        <a href={to("catalogue")}>{words().allProducts}</a>
      </div>
      <Grid>
        {listings.map((entry) => (
          <ProductTile key={entry.id} entry={entry} />
        ))}
      </Grid>
    </section>
  );
}
