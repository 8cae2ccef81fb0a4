import { to } from "../address.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { awaitedBy } from "../funds/awaited.ts";
import { AwaitedPurchase } from "../funds/TransferStatus.tsx";
import { TitleName } from "../ledger/NameLinks.tsx";
import { titleSubject } from "../ledger/names.ts";
import { restrictionOf } from "../ledger/restriction/load.ts";
import { listed } from "../listed.ts";
import { useLoaded } from "../loaded.ts";
import { loadActiveLicences } from "./lists.ts";
import { words } from "./purchase_words.ts";

async function loadFrozen(signal: AbortSignal): Promise<string[]> {
  const { titles } = await loadActiveLicences(signal);
  const restrictions = await Promise.all(titles.map((id) => restrictionOf(titleSubject(id))));
  return titles.filter((_, at) => restrictions[at]?.freeze);
}

/** News that is no task: a purchase that waits for money, and bought data that is frozen. */
export default function BuyerBanners({ oid }: { oid: string }) {
  const say = words();
  const awaited = awaitedBy(oid);
  const frozen = useLoaded((signal) => loadFrozen(signal), [oid]).value ?? [];
  return (
    <>
      {awaited && <AwaitedPurchase oid={oid} of={awaited} />}
      {frozen.length > 0 && (
        <Banner
          tone="frozen"
          title={say.frozenTitle}
          actions={<Button href={to("purchases")}>{say.pages.purchases}</Button>}
        >
          {say.frozenWhy(listed(frozen.map((id) => <TitleName id={id} />)))}
        </Banner>
      )}
    </>
  );
}
