// Presents a listing's terms in the catalogue and on the product page.
import type { Shape } from "circula";
import { shortMoney, unitPrice } from "../amount.ts";
import { UserText } from "../components/UserText.tsx";
import { endsWithPaidMonths, type OfferTerms } from "../ledger/deal/standing_offer.ts";
import { listingPrice } from "../ledger/listing_price.ts";
import { type Tariff, tiersOf } from "../ledger/metering/tariff.ts";
import { wordFor } from "../ledger/words.ts";
import { words } from "./listing_words.ts";

export type Offer = Shape<"ListingState">;

interface PriceProps {
  readonly of: Offer;
  readonly unit?: Shape<"ProductUnit"> | undefined;
  readonly details?: Shape<"ListingDetails">;
  readonly tariff?: Tariff | undefined;
  readonly standing?: OfferTerms | undefined;
}

/** For a tariff, shows the highest price of a call. */
export function Price({ of: offer, unit, details, tariff, standing }: PriceProps) {
  const say = words();
  if (offer.model === "negotiated") return <strong>{listingPrice(offer)}</strong>;
  if (offer.model === "tiered") {
    if (!tariff) return <strong>{listingPrice(offer)}</strong>;
    const highest = BigInt(Math.max(0, ...tiersOf(tariff).map(({ micros }) => Number(micros))));
    return (
      <span>
        <span class="quiet">{say.upTo}</span> <strong>{unitPrice(highest, offer.currency)}</strong>{" "}
        <span class="quiet">{say.perUnit.call}</span>
      </span>
    );
  }
  if (offer.price_minor === "0") return <strong>{say.free}</strong>;
  // Under such an offer, one month buys the whole licence.
  if (
    unit === "month" &&
    standing?.modes?.includes("api") &&
    standing.quantity_min === 1 &&
    !endsWithPaidMonths(standing)
  )
    return (
      <strong>
        {say.wholeTerm(shortMoney(offer.price_minor, offer.currency), standing.licence_days ?? 0)}
      </strong>
    );
  return (
    <span>
      <strong>{shortMoney(offer.price_minor, offer.currency)}</strong>{" "}
      <span class="quiet">
        {details?.price_unit
          ? ["/ ", <UserText text={details.price_unit} />]
          : unit && wordFor(say.perUnit, unit)}
      </span>
    </span>
  );
}
