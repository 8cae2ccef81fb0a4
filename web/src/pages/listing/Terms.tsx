import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { FileCheck } from "../../components/FileCheck.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { PlainText } from "../../components/PlainText.tsx";
import { InlineDocument } from "../../documents/Documents.tsx";
import { isPlainText } from "../../documents/fields.ts";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { words as meteringWords } from "../../ledger/metering/words.ts";
import { day, lastValid } from "../../time.ts";
import type { ProductPage } from "./load.ts";
import { Purposes } from "./offer.tsx";
import { words } from "./words.ts";

export function Terms({ page: { id, offer, details, purposes, tariff, status } }: { page: ProductPage }) {
  const { digest, salted = false } = offer.offer ?? {};
  const hasPortal = useHasPortal();
  const say = words();
  return (
    <Section title={say.terms}>
      <Facts
        rows={[
          [say.purposes, <Purposes of={purposes} />],
          [say.licence, say.licenceTerms],
          [
            say.payment,
            tariff ? meteringWords().payment : offer.model === "free" ? say.free : say.paymentTerms,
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
      {digest && (
        <InlineDocument
          subject={`listing/${id}`}
          of={{ field: "offer", digest, salted }}
          isReadable={isPlainText}
          show={(text) => <PlainText text={text} isDocument />}
        />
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
