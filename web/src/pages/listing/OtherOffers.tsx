import { to } from "../../address.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { LoadedTable } from "../../components/Table.tsx";
import { organisationColumn } from "../../ledger/columns.tsx";
import { relatedTo } from "../../ledger/queries.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { standingOf } from "../../ledger/standing.ts";
import { words } from "../../listings/listing_words.ts";
import { type Offer, Price } from "../../listings/offer.tsx";
import { useLoaded } from "../../loaded.ts";
import type { ProductPage } from "./load.ts";

export function OtherOffers({ page }: { page: ProductPage }) {
  const loaded = useLoaded(
    async (signal) => {
      const all = await relatedTo<Offer>(`product/${page.offer.product}`, ["listing"], signal, {
        open: true,
      });
      return all.filter((one) => one.id !== page.id && standingOf(one) === "listed");
    },
    [page.id],
  );
  const say = words();
  return (
    <LoadedTable<RelatedSubject<Offer>>
      of={loaded}
      isOptional
      caption={say.otherOffers}
      columns={[
        organisationColumn(say.exchange, ({ fields }) => fields.exchange),
        {
          title: say.price,
          figures: true,
          show: ({ id, fields }) => [
            <RestrictionMark subject={`listing/${id}`} />,
            " ",
            <a href={to("listing", id)}>
              <Price of={fields} />
            </a>,
          ],
        },
      ]}
    />
  );
}
