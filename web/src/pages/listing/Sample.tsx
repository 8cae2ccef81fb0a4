import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { PlainText } from "../../components/PlainText.tsx";
import { UserText } from "../../components/UserText.tsx";
import { InlineDocument } from "../../documents/Documents.tsx";
import { useHasPortal } from "../../documents/with_portal.tsx";
import { SampleRows } from "../../sample/SampleRows.tsx";
import { readSample, sampleLimits } from "../../sample/sample.ts";
import { words } from "../../sample/words.ts";
import type { ProductPage } from "./load.ts";

export function Sample({ page: { offer, product, details } }: { page: ProductPage }) {
  const { digest, salted = false } = (useHasPortal() && product.schema) || {};
  const isApi = product.kind === "api";
  if (!digest && !details.sample_url) return null;
  return (
    <Section title={isApi ? words().api : words().title}>
      {digest && (
        <InlineDocument
          subject={`product/${offer.product}/${offer.product_version}`}
          of={{ field: "schema", digest, salted }}
          isReadable={(_, bytes) => bytes <= sampleLimits.bytes}
          show={rowsAndFields}
        />
      )}
      {details.sample_url && (
        <Facts
          rows={[[isApi ? words().documentation : words().link, <ExternalLink url={details.sample_url} />]]}
        />
      )}
    </Section>
  );
}

function rowsAndFields(text: string) {
  const sample = readSample(text);
  if (!sample) return undefined;
  const say = words();
  return (
    <>
      {sample.example && [<h3>{say.example}</h3>, <PlainText text={sample.example} isDocument />]}
      {sample.rows.length > 0 && <SampleRows {...sample} />}
      {sample.fields.length > 0 && (
        <Disclosure title={say.fields(sample.fields.length)} open={sample.rows.length === 0}>
          <Facts
            rows={sample.fields.map(({ name, type, description }) => [
              <UserText text={name} most={60} />,
              [say.types[type], description && [" · ", <UserText text={description} />]],
            ])}
          />
        </Disclosure>
      )}
    </>
  );
}
