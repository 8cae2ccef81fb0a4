import type { Shape } from "circula";
import { ask } from "../../api.ts";
import { nameOf } from "../../ledger/names.ts";
import { subjectFields, subjectsById } from "../../ledger/queries.ts";
import type { Browsed } from "../../listings/load.ts";
import { dataOf, type Market } from "../../market/figures.ts";
import { portalFor } from "../../portal/client.ts";
import { monthAfter } from "../../statements/periods.ts";

export type Listed = Browsed["listings"][number];

const browse = (query: string, signal: AbortSignal) => ask<Browsed>(`/v1/browse?${query}`, { signal });

export const loadNewest = (signal: AbortSignal) => browse("limit=10", signal);

/** The exchange's choice among the listings that are on sale, or else the newest assessed products. */
export async function loadFeatured(signal: AbortSignal): Promise<readonly Listed[]> {
  const chosen = await subjectsById<Listed["offer"]>("listing", (await portalFor())?.featured ?? [], signal);
  const onSale = chosen.filter(({ fields }) => fields.status === "listed");
  if (onSale.length === 0) return (await browse("assessed=compliance&limit=4", signal)).listings;
  return Promise.all(
    onSale.map(async ({ id, fields: offer }) => {
      const [details = {}, version, product] = await Promise.all([
        subjectFields<Shape<"ListingDetails">>(`listing_details/${id}`, signal),
        subjectFields<Shape<"ProductVersionState">>(
          `product/${offer.product}/${offer.product_version}`,
          signal,
        ),
        subjectFields<Shape<"ProductState">>(`product/${offer.product}`, signal),
      ]);
      const supplier = (await nameOf(`org/${product?.maker}`)) ?? "";
      return { id, offer, details, supplier, product: version?.description ?? {}, attestations: [] };
    }),
  );
}

/** The sales are those of the published quarters that were certainly paid at an exchange, in the first currency. */
export async function loadFigures(signal: AbortSignal) {
  const { months, sales, ledger_time } = await ask<Market>("/v1/market", { signal });
  const { currency = "", quarters = [] } = sales.find((one) => one.currency === "CNY") ?? sales[0] ?? {};
  const recent = quarters
    .filter(({ from }) => from >= monthAfter(ledger_time.slice(0, 7), -12))
    .flatMap(({ exchanges }) => exchanges.filter(({ reported }) => !reported));
  return {
    certified: dataOf(months.at(-1))?.certified ?? 0,
    deals: recent.reduce((sum, part) => sum + part.sales, 0),
    valueMinor: recent.reduce((sum, part) => sum + BigInt(part.value_minor), 0n),
    currency,
  };
}
