import { type JsonObject, requiredAmount, type Shape } from "circula";
import { connectorPath, hasOwnWords } from "circula/internal";
import { ask } from "../../api.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { publicPurposes } from "../../ledger/operation/terms.ts";
import { rulesInForce } from "../../ledger/queries.ts";
import { subjectKey } from "../../ledger/subject_address.ts";
import { knownAgreedTotal } from "../../messages/agreed_price.ts";
import { lookUp } from "../lookup.ts";
import type { Values } from "../model.ts";
import { objects } from "../sources.ts";
import { words } from "../words.ts";
import { agreedSchedule, withAmendment } from "./agreed_price.ts";
import { type Adapter, type Adapters, type Completion, computed, prominent, sum } from "./completion.ts";
import {
  asMonth,
  budgetInputs,
  fillMonths,
  hasTariff,
  monthlyDefaults,
  monthlyInputs,
  tariffInputs,
} from "./metering.ts";
import { saltInput } from "./security.ts";

/** A product has at most one agreement. Others can refer to it for royalties. */
async function agreementOf(product: string) {
  const { subjects } = await ask<{ subjects: RelatedSubject<Shape<"AgreementState">>[] }>(
    `/v1/related?to=${subjectKey(product)}&kind=agreement&limit=1000`,
  );
  return subjects.find(({ fields }) => fields.product === product);
}

async function saleTerms(product: string): Promise<object> {
  const found = await agreementOf(product);
  return { agreement: found?.id, currency: found?.fields.currency };
}

const connectorInput = () => ({
  connector: { ...prominent, caption: words().connectorAddress, hint: words().connectorHint },
});

/** A listing announces its connector through its contact link, for which the ledger requires a domain name. */
function completeConnector(body: Completion): void {
  const typed = body.text("connector").normalize("NFKC").toLowerCase().replace(connectorPath, "");
  if (!typed) return;
  const [, host] = /^(?:https:\/\/)?((?:[a-z\d-]+\.)+[a-z][a-z\d-]*(?::\d{1,5})?)\/?$/.exec(typed) ?? [];
  if (!host) body.refuse("connector", words().badConnector);
  const contact = body.text("details.contact_url");
  if (contact && !contact.endsWith(connectorPath)) body.refuse("connector", words().connectorOrContact);
  body.set("details.contact_url", `https://${host}${connectorPath}`);
}

/** The details in the seller's own words. The auxiliary flag `has_own_words` selects them. */
function ownWordsInputs(operation: string) {
  const input = {
    kind: "name" as const,
    required: false,
    when: (values: Values) => Boolean(values[`${operation}.has_own_words`]),
  };
  return {
    has_own_words: { ...computed, kind: "flag" as const },
    "details.category_name": input,
    "details.price_unit": input,
    "details.business_contact": input,
  };
}

const rulesFlag = async () => ({ has_own_words: hasOwnWords(await rulesInForce()) });

const onRequestInputs = () => ({
  on_request: {
    ...prominent,
    kind: "flag" as const,
    caption: words().onRequest,
    hint: words().onRequestHint,
    when: (values: Values) => Boolean(values["list.has_own_words"] && !values["list.metered"]),
  },
  "offer.price_minor": { when: (values: Values) => !values["list.metered"] && !values["list.on_request"] },
});

const listing = (prefix: "" | "offer."): Adapter => ({
  inputs: () => ({
    [`${prefix}product`]: { source: objects("product") },
    ...(prefix && {
      ...tariffInputs(),
      ...onRequestInputs(),
      ...ownWordsInputs("list"),
      ...connectorInput(),
    }),
  }),
  prefill: async (id) => (prefix ? { offer: await saleTerms(id), ...(await rulesFlag()) } : saleTerms(id)),
  async complete(body) {
    body.set(`${prefix}model`, Number(body.text(`${prefix}price_minor`)) ? "fixed" : "free");
    if (body.text("on_request")) body.set(`${prefix}model`, "negotiated");
    if (body.text("metered")) body.set(`${prefix}model`, "tiered");
    completeConnector(body);
    await body.fill(
      `${prefix}product_version`,
      async () => (await body.state<Shape<"ProductState">>(`${prefix}product`)).versions,
    );
  },
});

const agreement: Adapter = {
  inputs: () => ({ agreement: computed, version: computed }),
  async complete(body) {
    const current = await agreementOf(body.text("product"));
    await body.fill("agreement", () => current?.id);
    await body.fill("version", () => (current?.fields.versions?.length ?? 0) + 1);
  },
};

async function inheritedConfidentiality(product: string) {
  const current = await agreementOf(product);
  const last =
    current &&
    (await lookUp<Shape<"AgreementVersionState">>(
      `agreement/${current.id}/${current.fields.versions?.length}`,
    ));
  return last && { confidential: !last.terms?.steps?.length };
}

function completeSchedule(body: Completion): void {
  const milestones = body.rows("milestones").map((row, at) => ({ ...row, n: at + 1 }));
  body.set("milestones", milestones);
  body.set("total_minor", sum(milestones, "amount_minor"));
}

const fillMilestoneAmount = (body: Completion) =>
  body.fill("amount_minor", async () => {
    const { milestones } = await body.state<Shape<"ContractState">>("contract");
    const milestone = milestones?.[Number(body.text("milestone") || 1) - 1];
    return BigInt(milestone?.amount_minor ?? body.refuse("milestone", words().noMilestone));
  });

async function deliversPersonalData(contract: string): Promise<boolean> {
  const licence = await lookUp<Shape<"LicenceState">>(`licence/${contract.replace("ct-", "lc-")}`);
  const key = `protection/${licence?.product}/${licence?.product_version}`;
  return Boolean(licence && (await lookUp<Shape<"ProtectionState">>(key))?.assets?.length);
}

const delivery: Adapter = {
  inputs: () => ({
    personal: { ...computed, kind: "flag" },
    "/salt": {
      ...saltInput("complete.content", (values) =>
        Boolean(values["complete.personal"] && values["complete.content"]),
      ),
      hint: words().deliverySalt,
    },
  }),
  prefill: async (id) => ({ personal: await deliversPersonalData(id) }),
  async complete(body) {
    if (!body.text("content") && !body.text("endpoint")) body.refuse("content", words().requiredFile);
    await body.fill("size_bytes", () => body.file("content")?.size);
  },
};

export const tradeAdapters: Adapters = {
  agreement,
  "AgreementV2.register": { ...agreement, prefill: inheritedConfidentiality },
  "listing list": listing(""),
  "DetailedListing.list": listing("offer."),
  "listing describe": {
    inputs: () => ({ ...ownWordsInputs("describe"), ...connectorInput() }),
    prefill: async (id) => ({ details: await lookUp(`listing_details/${id}`), ...(await rulesFlag()) }),
    complete: completeConnector,
  },
  "order place": {
    inputs: () => ({
      price_version: computed,
      total_minor: computed,
      ...budgetInputs(),
      on_request: { ...computed, kind: "flag" },
      proposal: {
        kind: "amount",
        caption: words().total,
        required: true,
        when: (values) => Boolean(values["place.on_request"]),
      },
    }),
    async prefill(id) {
      const { model } = (await lookUp<Shape<"ListingState">>(id)) ?? {};
      return { metered: model === "tiered", on_request: model === "negotiated" };
    },
    async complete(body) {
      const listing = await body.state<Shape<"ListingState">>("listing");
      await body.fill("price_version", () => listing.price_version);
      const total = body.text("budget") || body.text("proposal");
      if (total) body.set("total_minor", BigInt(total));
      if (publicPurposes.includes(body.text("purpose")) && (await lookUp(`operated/${listing.product}`)))
        body.set("total_minor", 0n);
      await body.fill(
        "total_minor",
        () => requiredAmount(listing, "price_minor") * BigInt(body.text("quantity") || 1),
      );
    },
  },
  contract: {
    inputs: () => ({ total_minor: computed }),
    prefill: saleTerms,
    async complete(body) {
      completeSchedule(body);
      await body.fill("agreement_version", async () => {
        const { versions = [] } = await body.state<Shape<"AgreementState">>("agreement");
        const signedS = Date.parse(body.text("signed_at_s")) / 1000;
        return versions.filter(({ from_s }) => Number(from_s) <= signedS).length || 1;
      });
    },
  },
  "contract sign": {
    inputs: () => ({
      total_minor: computed,
      "licence.exclusivity": computed,
      text: { ...prominent, required: false, hint: words().contractText },
      ...monthlyInputs(),
    }),
    async prefill(id) {
      const { listing, total_minor } = (await lookUp<Shape<"OrderState">>(id)) ?? {};
      if (listing && total_minor !== "0" && (await hasTariff(listing))) return monthlyDefaults();
      return { metered: false, milestones: [{ amount_minor: (await knownAgreedTotal(id)) ?? total_minor }] };
    },
    finish: withAmendment,
    async complete(body) {
      if (body.text("metered")) await fillMonths(body);
      completeSchedule(body);
      const { listing, purpose } = await body.state<Shape<"OrderState">>("order");
      await body.fill("text", async () => (await lookUp<{ offer?: JsonObject }>(listing))?.offer);
      await body.fill(
        "licence.purposes",
        () => purpose || body.refuse("licence.purposes", words().requiredChoice),
      );
    },
  },
  "contract amend": {
    inputs: () => ({ total_minor: computed }),
    prefill: agreedSchedule,
    complete(body) {
      const rows = body.rows("milestones");
      if (rows.some(({ trigger }) => trigger === "usage")) body.set("milestones", rows.map(asMonth));
      completeSchedule(body);
    },
  },
  "delivery complete": delivery,
  "hold place": { inputs: () => ({ amount_minor: computed }), complete: fillMilestoneAmount },
};
