import { Facts } from "../components/Facts.tsx";
import { UserText } from "../components/UserText.tsx";
import { useLoaded } from "../loaded.ts";
import { askPortal, noPortal, portalFor } from "../portal/client.ts";
import type { InvoiceDetails } from "../portal/types.ts";
import { words } from "./words.ts";

/** What a seller needs to issue the invoice for a contract. */
export default function BuyerDetails({ contract, exchange }: { contract: string; exchange: string }) {
  const say = words();
  const { value, problem } = useLoaded(
    async (signal) => {
      const portal = await portalFor(exchange);
      if (!portal) throw noPortal();
      return askPortal<InvoiceDetails>(portal, `/v1/invoice-details?contract=${contract}`, { signal });
    },
    [contract],
  );
  if (!value) return problem ? <p class="quiet">{say.unavailable}</p> : null;
  const rows = (Object.keys(say.fields) as (keyof typeof say.fields)[]).map(
    (name) => [say.fields[name], value[name] && <UserText text={value[name]} most={300} />] as const,
  );
  return (
    <>
      <h3>{say.invoiceDetails}</h3>
      <Facts rows={[[say.kind, say.kinds[value.kind]], ...rows]} />
    </>
  );
}
