import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { CodeLabel } from "../../ledger/CodeLabel.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { choiceTitle } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { words } from "../../listings/listing_words.ts";
import { lastValid } from "../../time.ts";
import { LastChange } from "./LastChange.tsx";
import type { ProductPage } from "./load.ts";

export function Description({ page }: { page: ProductPage }) {
  const { details, product } = page;
  const { description, category, data_items = [], coverage, update_frequency = "unspecified" } = details;
  const say = words();
  const categories = [
    category && <CodeLabel list="categories" code={category} />,
    details.category_name && <UserText text={details.category_name} most={500} />,
  ].filter(Boolean);
  const items = data_items.map((item) => (
    <Badge>
      <UserText text={item} />
    </Badge>
  ));
  return (
    <Section title={say.overview}>
      {!product.inputs?.length && (
        <Banner tone="info" title={say.onlyDescribed}>
          {say.onlyDescribedHint}
        </Banner>
      )}
      {description ? (
        <p>
          <UserText text={description} most={description.length} />
        </p>
      ) : (
        <p class="quiet">{say.noDescription}</p>
      )}
      <Facts
        isPaired
        rows={[
          [say.type, choiceTitle(product.kind)],
          [say.category, categories.length > 0 && listed(categories)],
          [say.dataItems, items.length > 0 && <div class="row">{items}</div>],
          [say.coverage, coverage && <UserText text={coverage} />],
          [say.updates, update_frequency === "unspecified" ? say.notStated : choiceTitle(update_frequency)],
          [say.lastUpdate, product.inputs?.[0] && <LastChange page={page} />],
          [say.delivery, details.modes?.map(choiceTitle).join(" · ")],
          [say.personalInformation, choiceTitle(product.personal_information)],
        ]}
      />
      {description && <p class="quiet">{say.bySeller}</p>}
    </Section>
  );
}

export function Provenance({ page: { registration, product, offer } }: { page: ProductPage }) {
  const { certificate, registrar, valid_to_s } = registration;
  const say = words();
  return (
    <Section title={say.provenance}>
      <Facts
        rows={[
          [say.certificate, certificate && <a href={to("certificate", certificate)}>{certificate}</a>],
          [say.registrar, registrar && <Organisation oid={registrar} />],
          [say.validUntil, certificate && lastValid(valid_to_s)],
          [
            say.sources,
            product.inputs?.map(({ subject = "" }) => (
              <div>
                <TitleName id={subject} />
              </div>
            )),
          ],
        ]}
      />
      <Button href={to("title", offer.product)}>{say.viewOwnership}</Button>
    </Section>
  );
}
