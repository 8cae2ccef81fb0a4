import type { Shape } from "circula";
import { to } from "../../../address.ts";
import { currencyName } from "../../../amount.ts";
import { Answer } from "../../../components/Answer.tsx";
import { EmptyState } from "../../../components/EmptyState.tsx";
import type { MemberPageProps } from "../../../components/members_only.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { loadTasks } from "../../../ledger/deal/next.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { useLoaded } from "../../../loaded.ts";
import type { BankVenue } from "./load.ts";
import { VenueRuns } from "./VenueRuns.tsx";
import { words } from "./words.ts";

/** A replaced bank still has payouts, so the accounts come from its tasks and not from its appointments. */
async function loadVenues(bank: string, signal: AbortSignal): Promise<[string, BankVenue][]> {
  const payouts = await loadTasks<Shape<"PayoutState">>({ for: bank, kind: "payout" }, signal);
  const venues = payouts
    .filter(({ tasks }) => tasks.some(({ action }) => action === "pay"))
    .map(
      ({ fields: { exchange, currency } }) => [exchange + currency, { bank, exchange, currency }] as const,
    );
  return [...new Map(venues)];
}

/** "#/payouts/run": a run for each account from which the bank pays. */
export default function PaymentRun({ who }: MemberPageProps) {
  const say = words();
  return (
    <>
      <PageHeader context={<a href={to("payouts")}>{say.payouts}</a>} title={say.paymentRun}>
        {say.about}
      </PageHeader>
      <Answer of={useLoaded((signal) => loadVenues(who.oid, signal), [who.oid])} isPart>
        {(venues) =>
          venues.length === 0 ? (
            <EmptyState title={say.nothingOpen} />
          ) : (
            venues.map(([key, venue]) => (
              <div key={key} class="stack">
                {venues.length > 1 && (
                  <h2>
                    <Organisation oid={venue.exchange} /> · {currencyName(venue.currency)}
                  </h2>
                )}
                <VenueRuns venue={venue} />
              </div>
            ))
          )
        }
      </Answer>
    </>
  );
}
