import type { Shape } from "circula";
import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedTo } from "../../ledger/related.ts";
import { RestrictionMark } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

/** Where a product can be ordered at present. */
export function Offers({ product }: { product: string }) {
  const { value = [] } = useLoaded(
    (signal) => relatedTo<Required<Shape<"ListingState">>>(`product/${product}`, ["listing"], signal),
    [product],
  );
  const open = value.filter(({ fields }) => fields.product === product && fields.status === "listed");
  const say = words();
  if (open.length === 0) return null;
  return (
    <Table
      caption={say.offers}
      rows={open}
      columns={[
        { title: say.exchange, show: ({ fields }) => <Organisation oid={fields.exchange} /> },
        {
          title: say.price,
          figures: true,
          show: ({ fields }) =>
            fields.price_minor === "0" ? say.free : money(fields.price_minor, fields.currency),
        },
        {
          title: say.offer,
          show: ({ id }) => (
            <RestrictionMark subject={`listing/${id}`}>
              <a href={to("listing", id)}>{say.order}</a>
            </RestrictionMark>
          ),
        },
      ]}
    />
  );
}
