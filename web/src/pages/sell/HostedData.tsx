// The section of a certified product's page in which its seller publishes revisions at the exchange.
import { useState } from "preact/hooks";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { Host } from "../../hosting/host.ts";
import { deliveryMandate, mandateState } from "../../hosting/mandate.ts";
import { Revisions } from "../../hosting/Revisions.tsx";
import { words } from "../../hosting/words.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { isLive, loadOffers } from "../../ledger/offers.ts";
import { useLoaded } from "../../loaded.ts";
import { discard } from "../../selling/portal_copy.ts";
import type { Progress, Seller } from "../../selling/progress.ts";
import type { Flow } from "./flow.ts";
import { hostFor } from "./hostable.ts";

const refreshMs = 10_000;

export default function HostedData({
  flow: { seller, key, saved, place },
  progress,
}: {
  flow: Flow;
  progress: Progress;
}) {
  const say = words();
  const { value: host } = useLoaded((signal) => hostFor(seller, progress.title, signal), []);
  if (!host) return null;
  // Until the listing is signed, the saved entries are still needed.
  const isSigned = progress.turn === "signers" || progress.turn === "done";
  // Another device that has published the data has also deleted the portal's copy.
  const isLeftOver = place === "browser" && saved?.copy;
  return (
    <Section title={say.title}>
      <p class="quiet">{say.nextRevision(<Organisation oid={host.exchange} />)}</p>
      <Revisions
        host={host}
        product={progress.title.id}
        seller={seller.oid}
        pending={isSigned && !isLeftOver ? saved?.uploaded : undefined}
        onPublished={() => isSigned && key && saved && discard(key, progress.title.id)}
      >
        {isSigned && <Mandate {...{ host, seller, progress }} />}
      </Revisions>
    </Section>
  );
}

/** Shows nothing while the host can deliver. */
function Mandate({ host, seller, progress }: { host: Host; seller: Seller; progress: Progress }) {
  const say = words();
  const { title, agreement } = progress;
  const [isSigning, setSigning] = useState(false);
  const loaded = useLoaded((signal) => mandateState(host, seller, title.id, signal), [isSigning], {
    everyMs: refreshMs,
  });
  const { value: offers } = useLoaded((signal) => loadOffers([title], signal), []);
  const price = offers?.find(({ listing }) => isLive(listing))?.listing.fields.price_minor;
  const close = () => setSigning(false);
  if (isSigning)
    return (
      <>
        <p>{say.mandateScope}</p>
        <DraftToSign
          by={seller.oid}
          records={[deliveryMandate(host, seller, title.id, agreement?.fields.currency, BigInt(price ?? 0))]}
          onBack={close}
          onAccepted={close}
          onRequested={close}
        />
      </>
    );
  const grant = <Button onClick={() => setSigning(true)}>{say.grant}</Button>;
  return (
    <Answer of={loaded} isPart>
      {(state) =>
        state === "missing" ? (
          <Banner tone="warning" title={say.noMandate} actions={grant}>
            {say.noMandateWhy}
          </Banner>
        ) : (
          state === "requested" && <Banner tone="pending">{say.mandateRequested}</Banner>
        )
      }
    </Answer>
  );
}
