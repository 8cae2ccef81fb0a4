import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { readSubject } from "../ledger/queries.ts";
import { standingOf } from "../ledger/standing.ts";
import { useLoaded } from "../loaded.ts";
import { day } from "../time.ts";
import { isRunning, type Subscription } from "./subscription.ts";
import { words } from "./words.ts";

/** Buys a contract's listing again, or explains why that is not possible now. */
export function RenewButton({ listing, of: subscription }: { listing: string; of: Subscription }) {
  const say = words().subscription;
  const { value } = useLoaded(
    (signal) => readSubject<{ status: string }>(`listing/${listing}`, signal),
    [listing],
  );
  if (!value || subscription.status === "unfunded") return null;
  if (standingOf(value) !== "listed") return <span class="quiet">{say.notOnSale}</span>;
  if (subscription.renewable_from_ms)
    return <span class="quiet">{say.renewableFrom(day(subscription.renewable_from_ms))}</span>;
  return (
    <Button href={to("listing", listing, "buy", { renew: subscription.contracts.at(-1) ?? "" })}>
      {isRunning(subscription) ? say.renew : say.subscribeAgain}
    </Button>
  );
}
