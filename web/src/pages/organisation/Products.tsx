import type { ComponentChildren } from "preact";
import { to } from "../../address.ts";
import { moneyWithCode } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Columns } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { organisationColumn, textColumn } from "../../ledger/columns.tsx";
import { asTitle, type ListedTitle, type Title } from "../../ledger/holdings.ts";
import { listingPrice } from "../../ledger/listing_price.ts";
import { hostedOffers, type Listing, loadOffers, type Offer } from "../../ledger/offers.ts";
import { relatedPath } from "../../ledger/queries.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { Status } from "../../ledger/Status.tsx";
import { stateOf } from "../../ledger/titles.ts";
import { choiceWord, words as ledgerWords } from "../../ledger/words.ts";
import { type ListSource, useList } from "../../loaded_list.ts";
import { words } from "../../members/words.ts";

interface Row {
  readonly product: Title;
  readonly listing?: Listing;
}

const isOnSale = ({ listing }: Offer) => listing.fields.status === "listed";

/** Within each page, listings on sale come before the organisation's other products. */
const madeBy = (oid: string): ListSource<Row> => ({
  path: relatedPath(`org/${oid}`, ["product"]),
  async rowsOf(related: ListedTitle[], signal) {
    const made = related.filter(({ fields }) => fields.maker === oid && !fields.retired).map(asTitle);
    const listed = made.filter(({ fields }) => fields.live_listings);
    const onSale = (await loadOffers(listed, signal)).filter(isOnSale);
    const shown = new Set(onSale.map(({ product }) => product.id));
    return [...onSale, ...made.filter(({ id }) => !shown.has(id)).map((product) => ({ product }))];
  },
});

/** The products of others that an exchange sells. */
function hostedBy(oid: string): ListSource<Row> {
  const { path, rowsOf } = hostedOffers(oid, { open: true });
  const isShown = (offer: Offer) => isOnSale(offer) && offer.product.fields.maker !== oid;
  return { path, rowsOf: async (listings, signal) => (await rowsOf(listings, signal)).filter(isShown) };
}

function price({ listing }: Row): string {
  if (!listing) return "";
  const { model } = listing.fields;
  return model === "free" ? choiceWord(model) : listingPrice(listing.fields);
}

/** Without products, the profile takes the whole width. */
export function Products({
  oid,
  nowMs,
  profile,
}: {
  oid: string;
  nowMs: number;
  profile: ComponentChildren;
}) {
  const products = useList(madeBy(oid), hostedBy(oid));
  const say = words();
  const name = ({ product, listing }: Row) => (
    <UserText
      text={product.name}
      most={80}
      href={listing ? to("listing", listing.id) : to("title", product.id)}
    />
  );
  const status = ({ product, listing }: Row) => {
    const state = listing?.fields.status ?? stateOf(product, nowMs);
    return (
      <RestrictionMark subject={listing ? `listing/${listing.id}` : `product/${product.id}`}>
        {state === "certified" ? <Badge>{say.notListed}</Badge> : <Status of={state} />}
      </RestrictionMark>
    );
  };
  const exchange = ({ listing }: Row) => listing?.fields.exchange;
  return (
    <Answer of={products} isPart>
      {(rows) =>
        rows.length === 0 && !products.more ? (
          profile
        ) : (
          <Columns side={profile}>
            <Table<Row>
              caption={say.pages.products}
              rows={rows}
              more={products.more}
              file={`products-${oid}`}
              columns={[
                { title: say.product, show: name, csv: ({ product }) => product.name },
                ...(rows.every((row) => exchange(row) === oid)
                  ? []
                  : [organisationColumn(say.exchange, exchange)]),
                { title: ledgerWords().status, show: status },
                {
                  ...textColumn(say.price, price),
                  figures: true,
                  csv: ({ listing }) => (listing ? listingPrice(listing.fields, moneyWithCode) : ""),
                },
              ]}
            />
          </Columns>
        )
      }
    </Answer>
  );
}
