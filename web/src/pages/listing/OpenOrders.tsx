import type { Shape } from "circula";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import type { Contract } from "../../ledger/deal/contract.ts";
import { orderNumber } from "../../ledger/deal/order_number.ts";
import { relatedTo } from "../../ledger/queries.ts";
import { listed } from "../../listed.ts";
import { words } from "../../listings/listing_words.ts";
import { useLoaded } from "../../loaded.ts";

/** Warns a buyer against ordering a product twice. */
export function OpenOrders({ buyer, product }: { buyer: string; product: string }) {
  const { value = [] } = useLoaded(
    (signal) =>
      relatedTo<Shape<"OrderState"> | Contract>(`org/${buyer}`, ["order", "contract"], signal, {
        open: true,
      }),
    [buyer],
    { on: "circula-submitted" },
  );
  const links = value
    .filter(({ fields }) => fields.buyer === buyer && fields.product === product)
    .map((deal) => <a href={to("deal", deal.id)}>{orderNumber(deal)}</a>);
  return (
    links.length > 0 && (
      <Banner tone="info" title={words().alreadyOrdered(links.length)}>
        <p>{listed(links)}</p>
      </Banner>
    )
  );
}
