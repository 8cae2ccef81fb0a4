import { useState } from "preact/hooks";
import { Banner } from "../../components/Banner.tsx";
import { FileButton } from "../../components/Button.tsx";
import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { Loading } from "../../components/Loading.tsx";
import { UserText } from "../../components/UserText.tsx";
import { words as common } from "../../components/words.ts";
import { fileDigest } from "../../file_digest.ts";
import { useLoaded } from "../../loaded.ts";
import { day, lastValid } from "../../time.ts";
import type { ProductPage } from "./load.ts";
import { Purposes } from "./offer.tsx";
import { words } from "./words.ts";

export function Terms({ page: { id, offer, details } }: { page: ProductPage }) {
  const { digest, salted } = offer.offer ?? {};
  const say = words();
  return (
    <Section title={say.terms}>
      <Facts
        rows={[
          [say.purposes, <Purposes of={offer.purposes} />],
          [say.payment, offer.price_minor === "0" ? say.free : say.paymentTerms],
          [say.from, day(Number(offer.from_s) * 1000)],
          [say.until, offer.to_s !== "0" && lastValid(offer.to_s)],
          [say.fullTerms, details.terms_url ? <ExternalLink url={details.terms_url} /> : say.askSeller],
        ]}
      />
      {salted ? <p class="quiet">{say.salted}</p> : digest && <FileCheck digest={digest} />}
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.listingId, <Id value={id} />],
            [say.version, offer.product_version],
            [say.digest, digest && <Id value={digest} />],
          ]}
        />
      </Disclosure>
    </Section>
  );
}

function FileCheck({ digest }: { digest: string }) {
  const [file, setFile] = useState<File>();
  const { value: result } = useLoaded(
    async (signal) => file && { file, digest: await fileDigest(file, { signal }).catch(() => undefined) },
    [file],
  );
  const say = words();
  const matches = result?.digest === digest;
  return (
    <>
      <div class="row">
        <FileButton onFiles={([first]) => setFile(first)}>{say.checkFile}</FileButton>
        <span class="quiet">{say.checkFileHint}</span>
      </div>
      {file && !result && <Loading />}
      {result && (
        <Banner tone={matches ? "valid" : "down"} title={<UserText text={result.file.name} />}>
          {matches
            ? say.fileMatches
            : result.digest
              ? say.fileDiffers
              : common().unreadable(result.file.name)}
        </Banner>
      )}
    </>
  );
}
