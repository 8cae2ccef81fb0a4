// The contract form's values for a subscription, and the two choices that recompute them.
import { plainAmount } from "circula/internal";
import standard from "../../../../definitions/contract_defaults.json";
import { Select } from "../../components/FilterBar.tsx";
import type { AssistantProps, Values } from "../../forms/model.ts";
import { quantityText } from "../../ledger/deal/quantity.ts";
import { type SubscriptionOrder, shortestPeriod, standardTerms } from "../../ledger/deal/subscription.ts";
import { isoMoment } from "../../time.ts";
import { words } from "./words.ts";

const optionsMax = 60;

export function subscriptionValues(
  order: SubscriptionOrder,
  currency: string,
  period = shortestPeriod(order.months),
  snapshot = period,
): Values {
  const { milestones, licenceEndS } = standardTerms(order, period, snapshot);
  return {
    period: String(period),
    snapshot: String(snapshot),
    "sign.milestones": milestones.map(({ amountMinor, dueS }) => ({
      amount_minor: plainAmount(amountMinor, currency),
      due_s: isoMoment(dueS * 1000),
    })),
    "sign.licence.to_s": isoMoment(licenceEndS * 1000),
    "sign.cure_days": milestones.length > 1 ? String(standard.subscription.cure_days) : "",
  };
}

export const scheduleAssistant =
  (order: SubscriptionOrder, currency: string) =>
  ({ values: { period, snapshot }, onFill }: AssistantProps) => {
    const say = words();
    const monthsFrom = (least: number) =>
      Array.from(
        { length: Math.min(order.months - least + 1, optionsMax) },
        (_, at) => [String(least + at), quantityText(least + at, "month")] as const,
      );
    return (
      <>
        <Select
          label={say.periodMonths}
          value={String(period)}
          options={monthsFrom(shortestPeriod(order.months))}
          onChange={(months) => onFill(subscriptionValues(order, currency, Number(months)))}
        />
        <Select
          label={say.snapshotMonths}
          value={String(snapshot)}
          options={monthsFrom(Number(period))}
          onChange={(months) => onFill(subscriptionValues(order, currency, Number(period), Number(months)))}
        />
      </>
    );
  };
