import { money } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { lastValid } from "../../time.ts";
import { periodEnd } from "./subscription.ts";
import { words } from "./words.ts";

interface Props {
  readonly milestones: readonly { readonly amountMinor: bigint; readonly dueS: number }[];
  readonly currency: string;
  readonly cureDays?: number | undefined;
}

/** What a subscriber receives until when, and how it can leave. */
export function SubscriptionSchedule({ milestones: [snapshot, ...periods], currency, cureDays }: Props) {
  const say = words().subscription;
  const last = periods.at(-1);
  return (
    <Banner tone="info" title={say.title}>
      {snapshot && <p>{say.snapshotCosts(money(snapshot.amountMinor, currency))}</p>}
      <p>{last ? say.updates(periods.length, lastValid(periodEnd(last.dueS, cureDays))) : say.noUpdates}</p>
      {last && <p>{say.leaving}</p>}
    </Banner>
  );
}
