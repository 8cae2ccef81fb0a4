import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { FileCheck } from "../../components/FileCheck.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { PlainText } from "../../components/PlainText.tsx";
import { words as dealWords } from "../../deals/words.ts";
import { InlineDocument } from "../../documents/Documents.tsx";
import { isPlainText } from "../../documents/fields.ts";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { Purposes } from "../../ledger/deal/Purposes.tsx";
import { endsWithPaidMonths, type OfferTerms } from "../../ledger/deal/standing_offer.ts";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { regionName } from "../../ledger/places.ts";
import { words } from "../../listings/listing_words.ts";
import { day, lastValid } from "../../time.ts";
import type { ProductPage } from "./load.ts";
import { Permissions } from "./Permissions.tsx";

function offeredRows(terms: OfferTerms, isMetered: boolean) {
  const { territory, licence_days = 0, retention_days, delivery_days = 0, acceptance_days = 0 } = terms;
  const [say, deal] = [words(), dealWords()];
  return [
    [say.licence, endsWithPaidMonths(terms) ? say.paidMonths : say.offeredLicence(licence_days)],
    [deal.territory, territory?.map(regionName).join(" · ") || say.nationwide],
    [deal.deletion, retention_days ? deal.withinDays(retention_days) : undefined],
    [deal.stages.delivery, !isMetered && say.offeredDelivery(delivery_days, acceptance_days)],
    [say.arbitrator, <Organisation oid={terms.forum ?? ""} />],
  ] as const;
}

export function Terms({ page }: { page: ProductPage }) {
  const { id, offer, details, purposes, tariff, status } = page;
  const offered = page.standing?.terms;
  const { digest, salted = false } = offered?.text ?? offer.offer ?? {};
  const isListed = digest === offer.offer?.digest;
  const hasPortal = useHasPortal();
  const say = words();
  const payment = offered ? say.paidAtPurchase : tariff ? meteringWords().payment : say.paymentTerms;
  return (
    <Section title={say.terms}>
      {offered && <Permissions acts={offered.acts} />}
      <Facts
        rows={[
          [say.purposes, <Purposes of={purposes} />],
          ...(offered ? offeredRows(offered, Boolean(tariff)) : [[say.licence, say.licenceTerms] as const]),
          [
            say.payment,
            offer.model === "free" ? say.free : offered && tariff ? say.budgetAtPurchase : payment,
          ],
          [say.from, status === "upcoming" && day(Number(offer.from_s) * 1000)],
          [say.until, offer.to_s !== "0" && lastValid(offer.to_s)],
          [
            say.fullTerms,
            details.terms_url ? (
              <ExternalLink url={details.terms_url} />
            ) : (
              hasPortal === false && say.askSeller
            ),
          ],
        ]}
      />
      {digest && hasPortal && (
        <Disclosure title={say.fullTerms} open={!offered}>
          <InlineDocument
            subject={`${isListed ? "listing" : "offer"}/${id}`}
            of={{ field: isListed ? "offer" : "text", digest, salted }}
            isReadable={isPlainText}
            show={(text) => <PlainText text={text} isDocument />}
          />
        </Disclosure>
      )}
      <Disclosure title={say.details} open={hasPortal === false}>
        {salted && <p class="quiet">{say.salted}</p>}
        {digest && !salted && (
          <FileCheck
            label={say.checkFile}
            hint={say.checkFileHint}
            matches={new Map([[digest, say.fileMatches]])}
            mismatch={say.fileDiffers}
          />
        )}
        <Facts
          rows={[
            [say.listingId, <Id value={id} />],
            [say.from, day(Number(offer.from_s) * 1000)],
            [say.version, offer.product_version],
            [say.digest, digest && <Id value={digest} />],
          ]}
        />
      </Disclosure>
    </Section>
  );
}
