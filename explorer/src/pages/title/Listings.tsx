import type { Shape } from "circula";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { Table } from "../../components/Table.tsx";
import { listingPrice } from "../../ledger/listing_price.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedTo } from "../../ledger/related.ts";
import { restrictionOf } from "../../ledger/restriction/load.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

/** The live listings of a title. Only products have any. */
export function useListings(id: string) {
  return useLoaded(
    async (signal) => {
      if (!id.startsWith("pd-")) return [];
      const all = await relatedTo<Required<Shape<"ListingState">>>(`product/${id}`, ["listing"], signal);
      return all.filter(({ fields }) => fields.product === id && fields.status === "listed");
    },
    [id],
  );
}

interface Props {
  readonly listings: ReturnType<typeof useListings>;
}

/** Opens the most recently changed listing that is not restricted. */
export function ListingButton({ listings: { value: rows } }: Props) {
  const { value: listing } = useLoaded(async () => {
    const restrictions = await Promise.all((rows ?? []).map(({ id }) => restrictionOf(`listing/${id}`)));
    return rows?.find((_, at) => !restrictions[at]);
  }, [rows]);
  return listing ? <Button href={to("listing", listing.id)}>{words().viewListing}</Button> : null;
}

export function Listings({ listings }: Props) {
  const say = words();
  return (
    <Answer of={listings} isPart>
      {(rows) => (
        <Table
          caption={say.listings}
          rows={rows}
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
      )}
    </Answer>
  );
}
