import type { TitleStory } from "circula/internal";
import { to } from "../../address.ts";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { provinceName, sectorName } from "../../ledger/places.ts";
import { wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { day, lastMoment } from "../../time.ts";
import { CertificateLink } from "../../titles/CertificateLink.tsx";
import { Party } from "../../titles/Party.tsx";
import { applicantsOf, standingOf } from "../../titles/standing.ts";
import { words } from "../../titles/words.ts";
import { CertificateCode } from "./CertificateCode.tsx";

export function Property({ story }: { story: TitleStory }) {
  const say = words();
  const { id, description } = story;
  const kind = id.startsWith("pd-") ? "product" : "asset";
  const { summary, region, industry, content } = description ?? {};
  return (
    <Section title={say.property}>
      <Facts
        rows={[
          [say.type, wordFor(say.types, kind)],
          [say.description, summary && <UserText text={summary} />],
          [say.applicant, listed(applicantsOf(story).map((oid) => <Party id={oid} story={story} />))],
          [say.region, region && provinceName(region)],
          [say.industry, industry && sectorName(industry)],
        ]}
      />
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.id, <Id value={id} href={to("object", kind, id)} />],
            [say.region, region],
            [say.industry, industry],
            [say.digest, content?.digest && <Id value={content.digest} />],
          ]}
        />
      </Disclosure>
    </Section>
  );
}

export function CertificateCard({ story }: { story: TitleStory }) {
  const say = words();
  const { state, ms, issuedMs, endsMs, note } = standingOf(story);
  const { national_no } = story.registerEntry;
  const { number, registrar } = story.certificate ?? {};
  return (
    <Section title={say.certificate}>
      {!number && <p class="quiet">{say.notIssued}</p>}
      <Facts
        rows={[
          [say.number, number && <CertificateLink number={number} />],
          [say.nationalNumber, national_no && <UserText text={national_no} />],
          [say.registrar, registrar && <Party id={registrar} story={story} />],
          [say.issued, number && day(issuedMs)],
          [say.validUntil, number && lastMoment(endsMs)],
          [wordFor(say.dates, state), state in say.dates && (state === "notice" ? lastMoment(ms) : day(ms))],
          [say.reason, note && <UserText text={note} />],
        ]}
      />
      {number && <CertificateCode number={number} />}
    </Section>
  );
}
