// The part that becomes the listing: exchange, price, terms and delivery.

import type { JsonObject, Shape } from "circula";
import { hasListingDetails, hasStandingOffers } from "circula/internal";
import type { NewRecord } from "../../../draft/new_record.ts";
import { bodyOf } from "../../../draft/requests.ts";
import type { Values } from "../../../forms/model.ts";
import { readForm } from "../../../forms/read_form.ts";
import { organisations } from "../../../forms/sources.ts";
import { formSpec } from "../../../forms/spec.ts";
import { textOf, valuesFromView } from "../../../forms/values.ts";
import { words as formWords } from "../../../forms/words.ts";
import { canBeOffered, standardOffer } from "../../../ledger/deal/standing_offer.ts";
import { wordFor } from "../../../ledger/words.ts";
import { words as listingWords } from "../../../listings/listing_words.ts";
import { words as sampleWords } from "../../../sample/words.ts";
import { words } from "../../../selling/form_words.ts";
import { unsignedBy } from "../../../selling/progress.ts";
import {
  type Context,
  type Part,
  pendingId,
  typedDocument,
  withQuestions,
  withTypedDocument,
} from "./part.ts";
import { SplitPreview } from "./SplitPreview.tsx";

export const offerPath = (rules: number, name: string) =>
  hasListingDetails(rules) ? `list.offer.${name}` : `list.${name}`;

/** As typed. Undefined for a tariff, a price on request or a free listing. */
export const priceIn = (rules: number, { free, "list.metered": isMetered, ...values }: Values) =>
  free || isMetered || values["list.on_request"]
    ? undefined
    : textOf(values[offerPath(rules, "price_minor")]);

/** The standing offer for the listing that the preceding record creates. */
function offerFor({ list }: Shape<"DetailedListing">, { seller, sale }: Context, forum: string) {
  const { offer, details } = list ?? {};
  const listed = { details, ordered: sale?.description, isMetered: offer?.model === "tiered" };
  const terms = {
    ...standardOffer(listed),
    seller: seller.oid,
    forum,
    ...(offer?.offer && { text: offer.offer }),
  };
  const record: NewRecord = {
    body: "StandingOffer",
    signers: [offer?.exchange ?? ""],
    fields: (created) => ({ offer: { listing: created.at(-1) ?? "", terms } }),
  };
  return terms.modes?.length ? record : undefined;
}

export function listingPart(context: Context): Part | undefined {
  const { seller, stage, progress, chosen, sale, earlier, uploaded } = context;
  if (!sale) return undefined;
  const { currency, current } = sale;
  const say = words();
  const product = stage === "listing" ? progress?.title : undefined;
  const unit = earlier.product
    ? (earlier.product["register.description.unit"] ?? "file")
    : sale.description?.unit;
  const isApi = (earlier.product?.["register.description.kind"] ?? sale.description?.kind) === "api";
  const summary = earlier.data?.["description.summary"] ?? chosen[0]?.fields.description?.summary;
  const hasDetails = hasListingDetails(seller.rules);
  const hasOffers = hasStandingOffers(seller.rules);
  const path = (name: string) => offerPath(seller.rules, name);
  const wantsOffer = ({ standing, free, ...values }: Values) =>
    Boolean(
      standing &&
        (values["list.metered"] ||
          (!values["list.on_request"] && (free || canBeOffered(textOf(unit) || "file")))),
    );
  const fixed = {
    [path("product")]: product?.id ?? pendingId("product"),
    [path("product_version")]: String(product?.fields.versions ?? 1),
    [path("agreement")]: sale.isAgreed ? progress?.agreement?.id : pendingId("agreement"),
    [path("currency")]: currency,
    ...(hasOffers && { "list.has_own_words": true }),
  };
  const form = formSpec(hasDetails ? "DetailedListing.list" : "listing list", { by: seller.oid, fixed });
  const spec = withQuestions(form, {
    [path("exchange")]: { source: { list: () => sale.exchanges }, isRoutine: sale.exchanges.length === 1 },
    ...(hasDetails && { "list.metered": {}, "list.tariff.tiers": {}, "list.tariff.tolerance_ppm": {} }),
    ...(hasOffers && {
      "list.on_request": { when: ({ free, ...values }) => !values["list.metered"] && !free },
    }),
    free: {
      kind: "flag",
      caption: say.free,
      when: (values) => !values["list.metered"] && !values["list.on_request"],
    },
    [path("price_minor")]: {
      caption: say.price(wordFor(listingWords().perUnit, textOf(unit) || "unspecified")),
      hint: undefined,
      required: true,
      when: (values) => priceIn(seller.rules, values) !== undefined,
    },
    ...(hasDetails && {
      "list.details.description": { caption: say.pageText, isRoutine: Boolean(summary) },
      "list.details.category": {},
    }),
    ...(hasDetails &&
      isApi && { "list.details.sample_url": { caption: sampleWords().documentation, hint: undefined } }),
    [path("purposes")]: { caption: say.purposes, hint: say.purposesHint, isRoutine: true },
    text: { ...typedDocument(context, path("offer")), caption: say.termsText, hint: say.termsTextHint },
    [path("offer")]: { caption: say.terms, hint: say.termsHint, isRoutine: context.hasPortal },
    ...(hasDetails && {
      "list.details.modes": { isRoutine: true },
      "list.connector": { when: () => !uploaded, isRoutine: !isApi },
    }),
    ...(hasOffers && {
      standing: {
        kind: "flag",
        caption: say.standing,
        hint: say.standingHint,
        when: (values) => wantsOffer({ ...values, standing: true }),
      },
      forum: {
        kind: "organisation",
        caption: say.arbitrator,
        source: organisations("arbitrator"),
        required: true,
        when: (values) => wantsOffer(values) && !sale.forum,
      },
    }),
  });
  // An earlier request saves retyping, but its version and dates may be out of date.
  const request = product && unsignedBy(seller, product.id, "listing");
  const unsigned = request && bodyOf(request, "DetailedListing");
  const reusable = spec.inputs.filter(({ kind }) => kind !== "number" && kind !== "time");
  const defaults = {
    [path("exchange")]: sale.exchange,
    [path("purposes")]: earlier.basis?.["basis.purposes"] ?? [""],
    "list.details.description": summary,
    text: context.hasPortal ? say.standardTerms : "",
    // Hosting exists to sell without the seller.
    standing: hasOffers && (request ? request.hasOffer : uploaded !== undefined),
    ...valuesFromView(reusable, (unsigned ?? {}) as JsonObject, currency),
    free: unsigned?.list?.offer?.model === "free",
    "list.on_request": unsigned?.list?.offer?.model === "negotiated",
    "list.metered": unsigned?.list?.offer?.model === "tiered",
  };
  return {
    spec,
    defaults,
    async read(values) {
      const { record, errors } = await readForm(
        spec,
        withTypedDocument(values, path("offer"), say.termsFile),
      );
      if (!record) return { errors };
      const { forum } = values;
      const followedBy = wantsOffer(values)
        ? offerFor(record.fields as Shape<"DetailedListing">, context, sale.forum ?? textOf(forum))
        : undefined;
      if (wantsOffer(values) && !followedBy)
        return { errors: { "list.details.modes": formWords().requiredChoice } };
      // After an assessor's report, the dry run stops before the listing, and so would not name the exchange.
      return {
        record: { ...record, signers: [textOf(values[path("exchange")])], ...(followedBy && { followedBy }) },
        errors,
      };
    },
    notes: (values) =>
      sale.isAgreed && (
        <SplitPreview {...current} price={priceIn(seller.rules, values)} currency={currency} />
      ),
  };
}
