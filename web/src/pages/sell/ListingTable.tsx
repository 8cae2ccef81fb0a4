import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { Table, type TableProps } from "../../components/Table.tsx";
import { amountColumn, nameColumn, organisationColumn } from "../../ledger/columns.tsx";
import { hasUnitPrice, listingPrice } from "../../ledger/listing_price.ts";
import { isLive, type Offer } from "../../ledger/offers.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { standingOf } from "../../ledger/standing.ts";
import { words } from "./words.ts";

interface Props extends Pick<TableProps<Offer>, "caption" | "rows" | "more" | "empty"> {
  /** Shows each product's maker instead of the exchange. */
  readonly isExchange?: boolean;
}

export function ListingTable({ isExchange, ...table }: Props) {
  const say = words();
  const action = ({ listing, product }: Offer) =>
    isLive(listing) ? (
      <Button href={to("listings", listing.id)}>{say.manage}</Button>
    ) : (
      !isExchange && <Button href={to("sell", product.id)}>{say.listAgain}</Button>
    );
  return (
    <Table<Offer>
      {...table}
      file="listings"
      columns={[
        nameColumn(say.product, "listing", ({ listing, product }) => ({
          id: listing.id,
          name: product.name,
        })),
        isExchange
          ? organisationColumn(say.maker, ({ product }) => product.fields.maker)
          : organisationColumn(say.exchange, ({ listing }) => listing.fields.exchange),
        {
          ...amountColumn(
            say.price,
            ({ listing }) => (hasUnitPrice(listing.fields.model) ? listing.fields.price_minor : undefined),
            ({ listing }) => listing.fields.currency,
          ),
          show: ({ listing }) => listingPrice(listing.fields),
        },
        {
          ...statusColumn(({ listing }) => standingOf(listing)),
          show: ({ listing }) => (
            <LiveStatus subject={`listing/${listing.id}`} status={standingOf(listing)} />
          ),
        },
        { title: say.action, show: action },
      ]}
    />
  );
}
