// The part that becomes the revenue agreement.
import { hasConfidentialTerms } from "circula/internal";
import { to } from "../../../address.ts";
import { share } from "../../../amount.ts";
import { Banner } from "../../../components/Banner.tsx";
import { escaped } from "../../../components/visible_text.ts";
import type { NewRecord } from "../../../draft/new_record.ts";
import { bodyOf } from "../../../draft/requests.ts";
import { customInput } from "../../../forms/inputs.ts";
import type { Input, Values } from "../../../forms/model.ts";
import { readValues } from "../../../forms/read_values.ts";
import { textOf } from "../../../forms/values.ts";
import { isProduct } from "../../../ledger/holdings.ts";
import { TitleName } from "../../../ledger/NameLinks.tsx";
import { words } from "../../../selling/form_words.ts";
import { hasPartner, isConfidential } from "../../../selling/portal_copy.ts";
import { unsignedBy } from "../../../selling/progress.ts";
import { words as flowWords } from "../words.ts";
import { offerPath, priceIn } from "./listing.tsx";
import type { Context, Part } from "./part.ts";
import { SplitPreview } from "./SplitPreview.tsx";
import { readSplit, splitValues } from "./split_terms.ts";

const required = (path: string, caption: string, input: Partial<Input>) =>
  customInput(path, caption, { required: true, ...input });

const AnnouncedFee = ({ ppm }: { ppm: number | undefined }) =>
  ppm ? <p>{words().announcedFee(share(ppm))}</p> : null;

export function splitPart({
  seller,
  stage,
  progress,
  sale,
  earlier: { listing },
}: Context): Part | undefined {
  if (!sale || (sale.isAgreed && stage !== "split")) return undefined;
  const { currency, royalties } = sale;
  const { title, agreement } = ((stage === "listing" || stage === "split") && progress) || {};
  const say = words();
  // An asset is not listed, so it earns only royalties.
  const hasFee = !title || isProduct(title.id);
  const withExchange = (values: Values): Values =>
    listing ? { ...values, exchange: listing[offerPath(seller.rules, "exchange")] } : values;
  const announcedFee = (values: Values) => {
    const { exchange } = withExchange(values);
    return sale.fees.get(textOf(exchange));
  };
  const inputs = [
    required("exchange", flowWords().exchange, {
      source: { list: () => sale.exchanges },
      when: () => hasFee && !listing,
    }),
    required("fee", say.fee, {
      kind: "ppm",
      hint: say.feeHint,
      when: (values) => hasFee && announcedFee(values) === undefined,
    }),
    ...royalties.map(({ id, name, ppm }) =>
      required(id, say.royalty(escaped(name)), { kind: "ppm", hint: say.royaltyHint(share(ppm)) }),
    ),
    required("payees", say.payees, {
      kind: "group",
      repeated: true,
      sorted: true,
      shares: "share",
      hint: say.payeesHint,
      members: [
        required("party", say.organisation, { kind: "organisation" }),
        required("share", say.share, { kind: "ppm" }),
      ],
    }),
    customInput("confidential", say.confidential, {
      kind: "flag",
      hint: say.confidentialHint,
      when: (values) => hasConfidentialTerms(seller.rules) && !hasPartner(values),
    }),
    customInput("published", say.published, {
      kind: "flag",
      hint: say.publishedHint,
      when: (values) => hasConfidentialTerms(seller.rules) && hasPartner(values),
    }),
  ];
  const spec = { by: seller.oid, currency, inputs };
  const request = title && unsignedBy(seller, title.id, "split");
  const before = (request && bodyOf(request, "AgreementV2")?.register) || sale.current;
  const termsOf = (values: Values) => readSplit(sale, withExchange(values));

  async function read(values: Values) {
    const { terms, errors: termErrors } = termsOf(values);
    const errors = { ...termErrors, ...(await readValues(spec, values)).errors };
    if (!title || !terms) return { errors };
    const confidential = isConfidential(values);
    const version = (agreement?.fields.versions.length ?? 0) + 1;
    const register = {
      ...(agreement && { agreement: agreement.id }),
      version,
      product: title.id,
      currency,
      terms,
    };
    const record: NewRecord = !hasConfidentialTerms(seller.rules)
      ? { body: "Agreement", fields: { register } }
      : { body: "AgreementV2", fields: { register: { ...register, confidential } } };
    return { errors, record };
  }
  const advanced = !hasConfidentialTerms(seller.rules) ? "agreement" : "AgreementV2.register";
  const notes = (values: Values) => [
    agreement && <Banner tone="info">{say.replacesTerms}</Banner>,
    <AnnouncedFee ppm={announcedFee(values)} />,
    royalties
      .filter((source) => !source.currency)
      .map(({ id }) => <Banner tone="warning">{say.sourceNeedsSplit(<TitleName id={id} />)}</Banner>),
    <SplitPreview
      terms={termsOf(values).terms}
      price={listing && priceIn(seller.rules, listing)}
      currency={currency}
    />,
    title && <a href={to("new", advanced, { "register.product": title.id })}>{say.advanced}</a>,
  ];
  const split = splitValues(sale, before?.terms, hasFee);
  const defaults = {
    ...split,
    confidential: before?.confidential,
    published: hasPartner(split) && before?.terms && !before.confidential,
  };
  return { spec, defaults, read, notes };
}
