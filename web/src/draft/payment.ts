// Recognises a draft with which the reader only buys something, so that its review can be one summary.

import { type Shape, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { sum } from "../amount.ts";
import { contractIn } from "./price_change.ts";
import { bodyOf } from "./requests.ts";
import { currencyIn } from "./review/proven.ts";
import type { Reviewed } from "./reviewed.ts";

interface Terms {
  readonly seller?: string | undefined;
  readonly licence?: Shape<"LicenceTerms"> | undefined;
  readonly acceptance_days?: number | undefined;
  readonly cure_days?: number | undefined;
  readonly forum?: string | undefined;
}

interface PaidTerm {
  readonly is_api?: boolean;
  readonly until_s?: string;
  readonly renews_s?: string;
}

export interface Payment extends Terms {
  /** The listing or the order, which has the product's name. */
  readonly about: string;
  readonly totalMinor: bigint;
  /** The part that this signature takes from the balance. */
  readonly nowMinor: bigint;
  readonly currency: string;
  readonly quantity?: number | undefined;
  /** Only for metered months, whose total is a budget. */
  readonly firstMonth?: string | undefined;
  readonly milestones?: readonly Shape<"Milestone">[] | undefined;
  /** Of a subscription, according to the dry run. */
  readonly term?: PaidTerm | undefined;
}

/** Amounts come from the signed bytes. A standing offer's terms are not in the record, so they come from the dry run. */
function purchaseIn({ draft: { records, oids }, forecast, state, context }: Reviewed): Payment | undefined {
  const [record] = records;
  const buy = record && bodyOf({ record }, "OfferedContract")?.buy;
  if (!buy?.listing || records.length > 1 || [...oids.values()].some((oid) => oid !== context.oid))
    return undefined;
  const valuesOf = (name: string) => forecast[0]?.consequences?.find(({ code }) => code === name)?.values;
  const terms = valuesOf("purchase") as Terms | undefined;
  const totalMinor = BigInt(buy.total_minor ?? 0);
  return {
    ...terms,
    licence: terms?.licence ?? { purposes: [buy.purpose ?? ""] },
    about: buy.listing,
    totalMinor,
    nowMinor: totalMinor,
    currency: currencyIn(state, buy.listing) ?? "",
    quantity: buy.quantity,
    firstMonth: buy.first_month,
    term: valuesOf("paid_until"),
  };
}

function contractPaymentIn({ draft: { records }, state, context }: Reviewed): Payment | undefined {
  const { id, sign, amend } = contractIn(records) ?? {};
  if (!sign?.order) return undefined;
  const order = state(`order/${toHex(parseObjectId(sign.order).id)}`)?.fields as
    | Shape<"OrderState">
    | undefined;
  const holds = records
    .flatMap((record) => bodyOf({ record }, "Hold")?.place ?? [])
    .filter(({ contract }) => contract === id);
  const isAlone = records.length === 1 + Number(amend !== undefined) + holds.length;
  if (order?.buyer !== context.oid || !isAlone) return undefined;
  const { total_minor = 0, milestones } = amend ?? sign;
  return {
    ...sign,
    about: sign.order,
    seller: order.seller,
    totalMinor: BigInt(total_minor),
    nowMinor: sum(holds.map(({ amount_minor = 0 }) => BigInt(amount_minor))),
    currency: order.currency,
    quantity: order.quantity,
    milestones,
  };
}

/** Undefined for any other draft, and if the summary could omit a term or name no currency. */
export function paymentIn(of: Reviewed): Payment | undefined {
  const payment = purchaseIn(of) ?? contractPaymentIn(of);
  const { exclusivity = "none", onward_depth } = payment?.licence ?? {};
  const isOrdinary =
    exclusivity === "none" && !onward_depth && !of.draft.records.some(({ fields }) => fields.on_behalf);
  return payment?.currency && isOrdinary ? payment : undefined;
}
