import { type LedgerRecord, type Shape, toHex } from "circula";
import { parseObjectId } from "circula/internal";
import { SubscriptionSchedule } from "../ledger/deal/SubscriptionSchedule.tsx";
import { isSubscription } from "../ledger/deal/subscription.ts";
import { useLoaded } from "../loaded.ts";
import { contractIn } from "./price_change.ts";
import { cachedProof } from "./prove_names.ts";
import { bodyOf } from "./requests.ts";

const hexOf = (id: string) => toHex(parseObjectId(id).id);

async function scheduleIn(record: LedgerRecord, records: readonly LedgerRecord[]) {
  const { sign, amend } =
    contractIn([record, ...records.filter((one) => bodyOf({ record: one }, "Contract")?.amend)]) ?? {};
  const { order, licence, cure_days } = sign ?? {};
  const milestones = amend?.milestones ?? sign?.milestones ?? [];
  if (!order) return undefined;
  const ordered = (await cachedProof(`order/${hexOf(order)}`))?.fields as Shape<"OrderState"> | undefined;
  const version =
    ordered && (await cachedProof(`product/${hexOf(ordered.product)}/${ordered.product_version}`));
  const unit = (version?.fields as Shape<"ProductVersionState"> | undefined)?.description?.unit;
  if (!ordered || !isSubscription(unit, licence?.modes)) return undefined;
  return {
    milestones: milestones.map(({ amount_minor = "0", due_s }) => ({
      amountMinor: BigInt(amount_minor),
      dueS: Number(due_s),
    })),
    currency: ordered.currency,
    cureDays: cure_days,
  };
}

/** Explains a contract's milestones if they are a subscription. That depends on the product, so the summary cannot. */
export function SubscriptionNote({
  record,
  records,
}: {
  record: LedgerRecord;
  records: readonly LedgerRecord[];
}) {
  const schedule = useLoaded(() => scheduleIn(record, records), [toHex(record.id)]).value;
  return schedule ? <SubscriptionSchedule {...schedule} /> : null;
}
