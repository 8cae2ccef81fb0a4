import type { Shape } from "circula";
import { ApiProblem, ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { ExternalLink } from "../../components/ExternalLink.tsx";
import { Facts } from "../../components/Facts.tsx";
import { UserText } from "../../components/UserText.tsx";
import { CodeLabel } from "../../ledger/CodeLabel.tsx";
import { choiceWord } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

type Fields = Shape<"ListingDetails">;

/** The seller's description of a listing, if it has one. */
export function Details({ listing }: { listing: string }) {
  const found = useLoaded((signal) => load(listing, signal), [listing]);
  return <Answer of={found}>{({ fields }) => fields && <Description fields={fields} />}</Answer>;
}

async function load(listing: string, signal: AbortSignal): Promise<{ fields?: Fields }> {
  try {
    return await ask<Subject<Fields>>(`/v1/subjects/listing_details/${listing}`, { signal });
  } catch (fault) {
    if (fault instanceof ApiProblem && fault.problem.code === "E_NOT_FOUND") return {};
    throw fault;
  }
}

function Description({ fields }: { fields: Fields }) {
  const {
    description = "",
    category,
    data_items = [],
    coverage,
    update_frequency = "unspecified",
    modes = [],
  } = fields;
  const say = words();
  const link = (url: string | undefined) => url && <ExternalLink url={url} />;
  return (
    <section>
      <h2>{say.details}</h2>
      <p>
        <UserText text={description} most={description.length} />
      </p>
      <Facts
        rows={[
          [say.category, category && <CodeLabel list="categories" code={category} />],
          [
            say.dataItems,
            data_items.length > 0 && listed(data_items.map((item) => <UserText text={item} />)),
          ],
          [say.coverage, coverage && <UserText text={coverage} />],
          [say.updates, update_frequency !== "unspecified" && choiceWord(update_frequency)],
          [say.delivery, modes.map(choiceWord).join(" · ")],
          [say.sample, link(fields.sample_url)],
          [say.termsLink, link(fields.terms_url)],
          [say.contact, link(fields.contact_url)],
        ]}
      />
      <p class="quiet">{say.detailsSource}</p>
    </section>
  );
}
