// Standing offers, since rules 5 (docs/reference/records/offers.md).
import type { Shape } from "circula";
import standard from "../../../../definitions/contract_defaults.json";
import { offeredModes } from "./modes.ts";

export type OfferTerms = Shape<"OfferTerms">;

export const isStanding = (offer: Shape<"OfferState"> | undefined) =>
  offer !== undefined && !Number(offer.withdrawn_at_s);

/** A purchase's order has the id of its contract. */
export const isPurchase = ({ id, fields }: { id: string; fields: { order?: string } }) =>
  fields.order?.slice(3) === id.slice(3);

const longestMonthDays = 31;
const paidMonthsDays = standard.ledger.paid_months_licence_days;

/** Access to such an API ends with the months that were paid, and not with the licence. */
export const endsWithPaidMonths = ({ modes = [], period_months, licence_days = 0 }: OfferTerms) =>
  Boolean(period_months) &&
  modes.includes("api") &&
  (licence_days === paidMonthsDays ||
    (licence_days > paidMonthsDays && licence_days % longestMonthDays === 0));

/** No delivery counts the other units, so the least quantity would buy everything. One seat is the buyer. */
export const canBeOffered = (unit: string) => ["file", "month", "seat"].includes(unit);

/** The defaults of `circula submit listing offer`, except for the seller, the forum and the text. */
export function standardOffer(listed: Parameters<typeof offeredModes>[0]) {
  const modes = [...offeredModes(listed)];
  const subscribes = listed.ordered?.unit === "month" && !listed.isMetered;
  const { delivery_days, months_max } = standard.offer;
  const { cure_days } = standard.subscription;
  // The licence covers the last update, and the months of an early renewal. Metered months can start with the next one.
  const shortest = listed.isMetered
    ? (months_max + 1) * longestMonthDays
    : (subscribes ? (months_max - 1) * longestMonthDays + cure_days : delivery_days) + 1;
  return {
    acts: standard.acts,
    modes,
    licence_days: Math.max(subscribes ? paidMonthsDays : standard.licence_days, shortest),
    delivery_days,
    acceptance_days: standard.acceptance_days,
    cure_days,
    quantity_min: 1,
    quantity_max: subscribes || listed.isMetered ? months_max : 1,
    ...(subscribes && { period_months: 1, snapshot_months: 1 }),
  } as OfferTerms;
}
