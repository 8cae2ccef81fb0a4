// The generic forms for one listing, at #/listings/ID.

import type { Shape } from "circula";
import { hasListingDetails, hasStandingOffers } from "circula/internal";
import { to } from "../../../address.ts";
import { ask } from "../../../api.ts";
import { Answer } from "../../../components/Answer.tsx";
import { Button } from "../../../components/Button.tsx";
import type { MemberPageProps } from "../../../components/members_only.tsx";
import { PageHeader } from "../../../components/PageHeader.tsx";
import { Tabs } from "../../../components/Tabs.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { RecordForm } from "../../../forms/RecordForm.tsx";
import { loadTasks } from "../../../ledger/deal/next.ts";
import { isStanding } from "../../../ledger/deal/standing_offer.ts";
import { taskAddress } from "../../../ledger/deal/task_address.ts";
import { asTitle, type TitleFields } from "../../../ledger/holdings.ts";
import { listingPrice } from "../../../ledger/listing_price.ts";
import { Organisation } from "../../../ledger/NameLinks.tsx";
import { isLive, type Listing } from "../../../ledger/offers.ts";
import { readSubject, subjectFields } from "../../../ledger/queries.ts";
import { LiveStatus } from "../../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../../loaded.ts";
import { words } from "../../../selling/form_words.ts";
import { attestedAmong, loadSeller } from "../../../selling/progress.ts";
import { Assessment } from "../Assessment.tsx";
import { words as flowWords } from "../words.ts";

async function load(id: string, oid: string, signal: AbortSignal) {
  const listing = await ask<Listing>(`/v1/subjects/listing/${encodeURIComponent(id)}`, { signal });
  const { product, product_version, model, status } = listing.fields;
  const [subject, seller] = await Promise.all([
    readSubject<TitleFields>(`product/${product}`, signal),
    loadSeller(oid, signal),
  ]);
  const attested = await attestedAmong([`${product}/compliance/${product_version}`], seller, signal);
  const canOffer = hasStandingOffers(seller.rules) && model !== "negotiated";
  const offer = canOffer
    ? await subjectFields<Shape<"OfferState">>(`offer/${listing.id}`, signal)
    : undefined;
  const possible = [
    hasListingDetails(seller.rules) && "describe",
    model !== "free" && model !== "negotiated" && "price",
    canOffer && "offer",
    isStanding(offer) && "withdraw",
    status === "suspended" ? "resume" : "suspend",
    "delist",
  ] as const;
  return {
    listing,
    product: asTitle(subject),
    lacksAssessment: seller.terms.compliance_required && attested.size === 0,
    operations: isLive(listing) ? possible.filter((one) => one !== false) : [],
  };
}

/** The node lists a host's mandate as soon as that host has no listing and no delivery left. */
async function afterDelisting(oid: string): Promise<string> {
  const { signal } = new AbortController();
  const mandates = await loadTasks({ for: oid, kind: "mandate" }, signal).catch(() => []);
  const mandate = mandates.find(({ tasks }) => tasks.some(({ action }) => action === "revoke_mandate"));
  return mandate ? taskAddress(mandate.id, "revoke_mandate") : to("listings", { tab: "ended" });
}

export default function ManageListing({ path: [id = ""], query, who }: MemberPageProps) {
  const loaded = useLoaded((signal) => load(id, who.oid, signal), [id]);
  const say = words();
  const { title } = flowWords().listings;
  return (
    <Answer of={loaded}>
      {({ listing, product, lacksAssessment, operations }) => {
        const { exchange, model } = listing.fields;
        const operation = operations.find((one) => one === query.get("tab")) ?? operations[0];
        const showList = async () =>
          location.assign(
            operation === "delist" ? await afterDelisting(who.oid) : to("listings", { tab: "current" }),
          );
        return (
          <>
            <PageHeader
              context={<a href={to("listings")}>{title}</a>}
              title={<UserText text={product.name} most={80} />}
              status={<LiveStatus subject={`listing/${listing.id}`} status={listing.fields.status} />}
              actions={<Button href={to("listing", id)}>{say.viewPage}</Button>}
            >
              {listingPrice(listing.fields)} · <Organisation oid={exchange} />
            </PageHeader>
            {operation && (
              <>
                <Tabs
                  label={flowWords().manage}
                  of={operations}
                  current={operation}
                  titles={say.operations}
                />
                <p>{say.effects[operation]}</p>
                {operation === "resume" && lacksAssessment && <Assessment product={product.id} />}
                <RecordForm
                  kind={
                    operation === "price" && model === "tiered" ? "listing tariff" : `listing ${operation}`
                  }
                  by={who.oid}
                  fixed={{ [`${operation}.listing`]: listing.id }}
                  onAccepted={showList}
                />
              </>
            )}
          </>
        );
      }}
    </Answer>
  );
}
