import type { LedgerRecord } from "circula";
import { money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { useLoaded } from "../loaded.ts";
import { agreedTotal } from "../messages/agreed_price.ts";
import { contractIn } from "./price_change.ts";
import { currencyIn, type ProvenState } from "./review/proven.ts";
import { words } from "./words.ts";

/** The price of a contract that is amended at once, and a warning if the order's thread has agreed another. */
export function AgreedPrice({ records, state }: { records: readonly LedgerRecord[]; state: ProvenState }) {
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
      {amend && (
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
