import { requiredAmount, type Shape } from "circula";
import { standardOffer } from "../../ledger/deal/standing_offer.ts";
import { words } from "../../ledger/metering/words.ts";
import { lookUp } from "../lookup.ts";
import type { Values } from "../model.ts";
import { organisations } from "../sources.ts";
import { type Adapters, computed, prominent } from "./completion.ts";
import { hasTariff, monthFormat, monthlyDefaults } from "./metering.ts";

/** Undefined unless the chain has exactly one. */
export async function soleArbitrator(): Promise<string | undefined> {
  const [first, ...others] = await organisations("arbitrator").list("", []);
  return others.length === 0 ? first?.[0] : undefined;
}

/** Those of the listing's last offer, or else the defaults. */
async function initialTerms(id: string) {
  const [listing, last, details] = await Promise.all([
    lookUp<Shape<"ListingState">>(id),
    lookUp<Shape<"OfferState">>(`offer/${id}`),
    lookUp<Shape<"ListingDetails">>(`listing_details/${id}`),
  ]);
  if (last || !listing) return last?.terms;
  const version = await lookUp<Shape<"ProductVersionState">>(
    `product/${listing.product}/${listing.product_version}`,
  );
  const listed = { details, ordered: version?.description, isMetered: listing.model === "tiered" };
  return { ...standardOffer(listed), forum: await soleArbitrator(), text: listing.offer };
}

const requiredTerms =
  "acts modes licence_days forum delivery_days acceptance_days cure_days text quantity_min quantity_max";

const whenMetered = { when: (values: Values) => Boolean(values["buy.metered"]), required: true };

export const standingOfferAdapters: Adapters = {
  "listing offer": {
    inputs: () =>
      Object.fromEntries(requiredTerms.split(" ").map((name) => [`terms.${name}`, { required: true }])),
    prefill: async (id) => ({ terms: await initialTerms(id) }),
  },
  "contract buy": {
    inputs: () => ({
      metered: { ...computed, kind: "flag" },
      purpose: { required: true },
      quantity: prominent,
      price_version: computed,
      offer_version: computed,
      total_minor: { ...whenMetered, caption: words().budget, hint: words().budgetHint },
      first_month: { ...whenMetered, format: monthFormat },
    }),
    prefill: async (id) => ((await hasTariff(id)) ? monthlyDefaults() : { metered: false }),
    async complete(body) {
      const listing = await body.state<Shape<"ListingState">>("listing");
      const { version, terms } = await body.state<Shape<"OfferState">>("listing", "offer");
      await body.fill("price_version", () => listing.price_version);
      await body.fill("offer_version", () => version);
      await body.fill("quantity", () => terms?.quantity_min);
      await body.fill(
        "total_minor",
        () => requiredAmount(listing, "price_minor") * BigInt(body.text("quantity")),
      );
    },
  },
};
