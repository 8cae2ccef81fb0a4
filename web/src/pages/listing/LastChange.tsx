import { originInLink } from "circula/internal";
import { useState } from "preact/hooks";
import { answerTimeoutMs, nodeAt } from "../../api.ts";
import { Button } from "../../components/Button.tsx";
import { canSignHere, pinnedChainId } from "../../connection.ts";
import { words } from "../../listings/listing_words.ts";
import { useLoaded } from "../../loaded.ts";
import { portalFor } from "../../portal/client.ts";
import { day } from "../../time.ts";
import type { ProductPage } from "./load.ts";

/** The time of the newest revision of the product's folder at this connector, if it has one. */
async function lastRevisionMs(origin: string, { offer, standing, sellers }: ProductPage) {
  const path = `/v1/updates/${standing?.terms?.seller ?? sellers[0]}/${offer.product}/${offer.product_version}`;
  const answer = await fetch(origin + path, {
    ...nodeAt(origin, pinnedChainId()).fetchOptions,
    signal: AbortSignal.timeout(answerTimeoutMs),
  })
    .then((response) => response.json())
    .catch(() => undefined);
  return Number(answer?.time_s) * 1000 || undefined;
}

/** The exchange's own connector is asked at once. The seller's is a third party, so it is asked only on request. */
export function LastChange({ page }: { page: ProductPage }) {
  const say = words();
  const own = canSignHere ? originInLink(page.details.contact_url) : undefined;
  const [asksSeller, setAsksSeller] = useState(false);
  const { value } = useLoaded(async () => {
    const origin = asksSeller ? own : canSignHere && (await portalFor(page.offer.exchange))?.hosting;
    return { ms: origin ? await lastRevisionMs(origin, page) : undefined };
  }, [asksSeller]);
  if (value?.ms) return <>{day(value.ms)}</>;
  if (page.details.update_frequency === "real_time") return <>{say.continuously}</>;
  return (
    <>
      {say.registeredOn(day(page.registeredMs))}{" "}
      {own && !asksSeller && (
        <Button kind="link" onClick={() => setAsksSeller(true)}>
          {say.askForUpdates}
        </Button>
      )}
    </>
  );
}
