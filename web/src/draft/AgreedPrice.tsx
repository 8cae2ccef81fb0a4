import type { LedgerRecord } from "circula";
import { money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { useLoaded } from "../loaded.ts";
import { agreedTotal } from "../messages/agreed_price.ts";
import { contractIn } from "./price_change.ts";
import { currencyIn, type ProvenState } from "./review/proven.ts";
import { words } from "./words.ts";

interface Props {
  readonly records: readonly LedgerRecord[];
  readonly state: ProvenState;
  /** Set if the page shows the price itself. */
  readonly isBrief?: boolean;
}

/** The price of a contract that is amended at once, and a warning if the order's thread has agreed another. */
export function AgreedPrice({ records, state, isBrief }: Props) {
  const { sign, amend } = contractIn(records) ?? {};
  const { order, total_minor: ordered } = sign ?? {};
  const agreed = useLoaded(
    async (signal) => (order && ordered ? agreedTotal(order, signal) : undefined),
    [order],
  );
  if (!order || !ordered) return null;
  const say = words().price;
  const text = (minor: bigint | string) => money(minor, currencyIn(state, order) ?? "");
  const total = BigInt(amend ? (amend.total_minor ?? 0) : ordered);
  return (
    <>
      {amend && !isBrief && (
        <Banner tone="info" title={say.total(text(total))}>
          {say.amended(text(ordered), text(total))}
        </Banner>
      )}
      {agreed.value && agreed.value !== total ? (
        <Banner tone="warning" title={say.differs}>
          {say.differsWhy(text(agreed.value), text(total))}
        </Banner>
      ) : null}
      {agreed.problem && <Banner tone="warning">{say.unchecked}</Banner>}
    </>
  );
}
