import { to } from "../../address.ts";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation, Organisations } from "../../ledger/NameLinks.tsx";
import { provinceName, sectorName } from "../../ledger/places.ts";
import { wordFor } from "../../ledger/words.ts";
import { day, lastMoment } from "../../time.ts";
import { CertificateCode } from "./CertificateCode.tsx";
import { CertificateLink } from "./CertificateLink.tsx";
import type { Register } from "./register.ts";
import { applicantsOf } from "./register.ts";
import type { Standing } from "./standing.ts";
import { words } from "./words.ts";

export function Property({ register }: { register: Register }) {
  const say = words();
  const { kind, fields } = register.registered;
  const { summary, region, industry, content } = fields.description ?? {};
  return (
    <Section title={say.property}>
      <Facts
        rows={[
          [say.type, wordFor(say.types, kind)],
          [say.description, summary && <UserText text={summary} />],
          [say.applicant, <Organisations of={applicantsOf(register)} />],
          [say.region, region && provinceName(region)],
          [say.industry, industry && sectorName(industry)],
        ]}
      />
      <Disclosure title={say.details}>
        <Facts
          rows={[
            [say.id, <Id value={register.id} href={to("object", kind, register.id)} />],
            [say.region, region],
            [say.industry, industry],
            [say.digest, content && <Id value={content.digest} />],
          ]}
        />
      </Disclosure>
    </Section>
  );
}

export function CertificateCard({ register, standing }: { register: Register; standing: Standing }) {
  const say = words();
  const { state, ms, issuedMs, endsMs, note, entries } = standing;
  const registrar = register.certificate?.rows[0]?.fields.registrar;
  const number = issuedMs > 0 ? register.registered.fields.certificate : "";
  return (
    <Section title={say.certificate}>
      {!number && <p class="quiet">{say.notIssued}</p>}
      <Facts
        rows={[
          [say.number, number && <CertificateLink number={number} />],
          [say.nationalNumber, entries.national_no && <UserText text={entries.national_no} />],
          [say.registrar, number && registrar && <Organisation oid={registrar} />],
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
