import type { Shape } from "circula";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedTo } from "../../ledger/related.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

/** The product's live listings. */
export function Listings({ product }: { product: string }) {
  const listings = useLoaded(
    async (signal) => {
      const all = await relatedTo<Required<Shape<"ListingState">>>(`product/${product}`, ["listing"], signal);
      return all.filter(({ fields }) => fields.product === product && fields.status === "listed");
    },
    [product],
  );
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
                  <div>{money(fields.price_minor, fields.currency)}</div>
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
