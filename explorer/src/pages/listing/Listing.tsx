import type { Shape } from "circula";
import type { PageProps } from "../../address.ts";
import { money } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { CodeLabel } from "../../ledger/CodeLabel.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { type Restriction, restrictionOf } from "../../ledger/restriction/load.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { SubjectProof } from "../../proof/Proof.tsx";
import { day, lastValid } from "../../time.ts";
import { Details } from "./Details.tsx";
import { OrderForm } from "./OrderForm.tsx";
import { words } from "./words.ts";

/** What is offered, at which price and where; whoever is signed in can order it. */
export default function Listing({ path: [id = ""], who }: PageProps) {
  const offer = useLoaded((signal) => load(id, signal), [id]);
  return <Answer of={offer}>{(loaded) => <Offer {...loaded} buyer={who?.oid} />}</Answer>;
}

type Listed = Subject<Required<Shape<"ListingState">>>;

async function load(id: string, signal: AbortSignal) {
  const [listing, clock] = await Promise.all([
    ask<Listed>(`/v1/subjects/listing/${encodeURIComponent(id)}`, { signal }),
    ask<{ ledger_time_ms: string }>("/v1/clock", { signal }),
  ]);
  const restriction =
    listing.fields.status === "listed" ? await restrictionOf(`listing/${listing.id}`) : undefined;
  return { listing, restriction, nowMs: clock.ledger_time_ms };
}

interface Props {
  readonly listing: Listed;
  readonly restriction: Restriction | undefined;
  readonly nowMs: string;
  readonly buyer: string | undefined;
}

function Offer({ listing, restriction, nowMs, buyer }: Props) {
  const { product, exchange, price_minor, currency, purposes, offer, from_s, to_s, status } = listing.fields;
  const say = words();
  const isOver = to_s !== "0" && Number(to_s) * 1000 <= Number(nowMs);
  const isOpen = status === "listed" && !isOver && !restriction;
  const price = price_minor === "0" ? say.free : money(price_minor, currency);
  const name = <TitleName id={product} />;
  return (
    <article>
      <Sentence title={say.title} at={nowMs}>
        {isOpen ? say.offered(name, price, <Organisation oid={exchange} />) : say.notOffered(name)}
      </Sentence>
      {restriction && <RestrictionNotice of={restriction} />}
      <SubjectProof of={listing} />
      <Facts
        rows={[
          [
            say.purposes,
            purposes.length > 0
              ? listed(purposes.map((one) => <CodeLabel list="purposes" code={one} />))
              : say.anyPurpose,
          ],
          [say.since, day(Number(from_s) * 1000)],
          [say.until, to_s !== "0" && lastValid(to_s)],
          [say.terms, offer?.digest && <Id value={offer.digest} />],
          [say.number, <Id value={listing.id} />],
        ]}
      />
      {offer?.digest && <p class="quiet">{say.termsHow}</p>}
      <Details listing={listing.id} />
      {isOpen && (
        <OrderForm listing={listing.id} fields={listing.fields} nowMs={Number(nowMs)} buyer={buyer} />
      )}
    </article>
  );
}
