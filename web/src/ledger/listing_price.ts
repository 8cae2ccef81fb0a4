import type { Shape } from "circula";
import { money } from "../amount.ts";
import { costMicros, type Tariff } from "./metering/tariff.ts";
import { words } from "./words.ts";

/** A listing with a tariff or a price on request stores the price 0, but is not free. */
export const listingPrice = (
  { model, price_minor, currency }: Pick<Shape<"ListingState">, "model" | "price_minor" | "currency">,
  format = money,
) => {
  if (model === "negotiated") return words().onRequest;
  return model === "tiered" ? words().payPerCall : format(price_minor, currency);
};

export const hasUnitPrice = (model: string | undefined) => model !== "tiered" && model !== "negotiated";

export const maxQuantity = 1_000_000;

/** In minor units: the total for a quantity or, with a tariff, a month's cost for that many calls. */
export const priceOf = (
  { offer, tariff }: { offer: Shape<"ListingState">; tariff?: Tariff | undefined },
  units: bigint,
) => (tariff ? (costMicros(tariff, units) + 500_000n) / 1_000_000n : BigInt(offer.price_minor) * units);
