import { to } from "../../address.ts";
import { Button } from "../../components/Button.tsx";
import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, Organisations } from "../../ledger/NameLinks.tsx";
import { words } from "../../listings/listing_words.ts";
import type { ProductPage } from "./load.ts";

export function Seller({
  page: {
    sellers,
    registration: { maker },
    offer,
    details,
  },
}: {
  page: ProductPage;
}) {
  const say = words();
  return (
    <Section title={say.seller}>
      <div>
        <Organisations of={sellers} />
      </div>
      <Facts
        rows={[
          [say.supplier, !sellers.includes(maker) && <Organisation oid={maker} />],
          [say.exchange, <Organisation oid={offer.exchange} />],
          [say.businessContact, details.business_contact && <UserText text={details.business_contact} />],
          [say.contact, details.contact_url && <ExternalLink url={details.contact_url} />],
        ]}
      />
      <Button href={to("catalogue", { supplier: maker })}>
        {sellers.includes(maker) ? say.moreFromSeller : say.moreProducts}
      </Button>
    </Section>
  );
}
