import type { Shape } from "circula";
import { to } from "../../address.ts";
import { LoadedTable } from "../../components/Table.tsx";
import { listingPrice } from "../../ledger/listing_price.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedTo } from "../../ledger/queries.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "../../titles/words.ts";

/** The live listings of a product. */
export function Listings({ id }: { id: string }) {
  const listings = useLoaded(
    async (signal) => {
      const all = await relatedTo<Required<Shape<"ListingState">>>(`product/${id}`, ["listing"], signal);
      return all.filter(({ fields }) => fields.product === id && fields.status === "listed");
    },
    [id],
  );
  const say = words();
  return (
    <LoadedTable
      of={listings}
      caption={say.pages.listings}
      empty={say.notListed}
      columns={[
        { title: say.exchange, show: ({ fields }) => <Organisation oid={fields.exchange} /> },
        {
          title: say.price,
          figures: true,
          show: ({ id, fields }) => (
            <RestrictionMark subject={`listing/${id}`}>
              <div>{listingPrice(fields)}</div>
              <a href={to("listing", id)}>{say.viewListing}</a>
            </RestrictionMark>
          ),
        },
      ]}
    />
  );
}
