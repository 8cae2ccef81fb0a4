import type { JsonObject } from "circula";
import { to } from "../../../address.ts";
import { Button } from "../../../components/Button.tsx";
import { Section } from "../../../components/Layout.tsx";
import { bodyOf } from "../../../draft/requests.ts";
import type { Values } from "../../../forms/model.ts";
import { readForm } from "../../../forms/read_form.ts";
import { formSpec } from "../../../forms/spec.ts";
import { textOf, valuesFromView } from "../../../forms/values.ts";
import { wordFor } from "../../../ledger/words.ts";
import { words as listingWords } from "../../listing/words.ts";
import { words as flowWords } from "../words.ts";
import { GuidedForm, withQuestions } from "./GuidedForm.tsx";
import type { SaleProps } from "./props.ts";
import { SplitPreview } from "./SplitPreview.tsx";
import { majority } from "./sale.ts";
import { words } from "./words.ts";

export function ListingForm({ seller, progress: { title, agreement, request }, sale, onSigned }: SaleProps) {
  const { currency, current } = sale;
  const signers = majority(sale.holders, seller.oid, title);
  const say = words();
  const perUnit = wordFor(listingWords().perUnit, sale.unit ?? "unspecified");
  const hasDetails = seller.rules >= 3;
  const path = (name: string) => (hasDetails ? `list.offer.${name}` : `list.${name}`);
  const fixed = {
    [path("product")]: title.id,
    [path("agreement")]: agreement?.id,
    [path("currency")]: currency,
  };
  const spec = withQuestions(
    formSpec(hasDetails ? "DetailedListing.list" : "listing list", { by: seller.oid, fixed }),
    {
      [path("exchange")]: { source: { list: () => sale.exchanges } },
      ...(hasDetails && { "list.metered": {}, "list.tariff.tiers": {}, "list.tariff.tolerance_ppm": {} }),
      free: { kind: "flag", caption: say.free, when: (values) => !values["list.metered"] },
      [path("price_minor")]: {
        caption: say.price(perUnit),
        hint: say.priceHint,
        required: true,
        when: ({ free, "list.metered": isMetered }) => !free && !isMetered,
      },
      ...(hasDetails && {
        "list.details.description": { caption: say.description },
        "list.details.category": {},
      }),
      [path("purposes")]: { caption: say.purposes, hint: say.purposesHint },
      [path("offer")]: { caption: say.terms, hint: say.termsHint },
      ...(hasDetails && {
        "list.details.sample_url": {},
        "list.connector": {},
        "list.details.contact_url": {},
      }),
    },
  );
  // An earlier request saves retyping, but its version and dates may be out of date.
  const earlier = request?.requester === seller.oid ? bodyOf(request, "DetailedListing") : undefined;
  const reusable = spec.inputs.filter(({ kind }) => kind !== "number" && kind !== "time");
  const initial = {
    [path("exchange")]: sale.exchange,
    [path("purposes")]: [""],
    ...valuesFromView(reusable, (earlier ?? {}) as JsonObject, currency),
    free: earlier?.list?.offer?.model === "free",
    "list.metered": earlier?.list?.offer?.model === "tiered",
  };
  const preview = ({ free, [path("price_minor")]: price }: Values) => (
    <Section title={say.preview}>
      {!free && <SplitPreview terms={current?.terms} price={textOf(price)} currency={currency} />}
      {current?.confidential && <p class="quiet">{say.confidentialTerms}</p>}
      <div class="actions">
        <Button href={to("sell", title.id, { stage: "split" })}>{flowWords().changeSplit}</Button>
      </div>
    </Section>
  );
  return (
    <GuidedForm
      stage="listing"
      {...{ spec, initial, signers }}
      aside={preview}
      read={(values) => readForm(spec, values)}
      onSigned={() => onSigned(title.id)}
    />
  );
}
