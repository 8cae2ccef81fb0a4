import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import type { Offer, OrganisationRecord } from "./load.ts";
import { words } from "./words.ts";

/** Its products with their live listings; of an exchange also what others sell there. */
export function Offers({ record: { oid, offers, subject } }: { record: OrganisationRecord }) {
  const say = words();
  const isExchange = subject.fields.kinds.includes("exchange");
  if (offers.length === 0 && !isExchange && !subject.fields.kinds.some((kind) => sellers.has(kind)))
    return null;
  return (
    <Table
      caption={isExchange ? say.offersThere : say.offers}
      columns={columns(offers.every(({ listing }) => listing?.exchange === oid))}
      rows={offers}
      file={`products-${oid}`}
      empty={isExchange ? say.noOffersThere : say.noOffers}
    />
  );
}

const sellers: ReadonlySet<string> = new Set(["provider", "merchant"]);

/** Of the offers at one exchange, on its own page, no column says where they are. */
function columns(areAllHere: boolean): Column<Offer>[] {
  const say = words();
  const place: Column<Offer> = {
    title: say.exchange,
    show: ({ listing, state }) =>
      listing ? (
        <Organisation oid={listing.exchange} />
      ) : state === "certified" ? (
        say.notOnSale
      ) : (
        wordFor(ledgerWords().states, state)
      ),
    csv: ({ listing }) => listing?.exchange ?? "",
  };
  return [
    {
      title: say.product,
      show: ({ product: { id, name }, listing }) => (
        <span>
          <a href={to("title", id)}>
            <UserText text={name} most={80} />
          </a>{" "}
          <RestrictionMark subject={listing ? `listing/${listing.id}` : `product/${id}`} />
        </span>
      ),
      csv: ({ product }) => product.name,
    },
    ...(areAllHere ? [] : [place]),
    {
      title: say.price,
      figures: true,
      show: ({ listing }) => (listing ? <a href={to("listing", listing.id)}>{priceOf(listing)}</a> : "—"),
      csv: ({ listing }) => (listing ? priceOf(listing) : ""),
    },
  ];
}

function priceOf({ model, price_minor, currency }: NonNullable<Offer["listing"]>): string {
  const say = words();
  if (model === "free") return say.free;
  return price_minor === "0" ? say.onRequest : money(price_minor, currency);
}
