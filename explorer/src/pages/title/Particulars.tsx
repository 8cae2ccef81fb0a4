import { to } from "../../address.ts";
import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { day, lastMoment } from "../../time.ts";
import { CertificateCode } from "./CertificateCode.tsx";
import { applicantsOf } from "./Headline.tsx";
import type { Register } from "./register.ts";
import type { Standing } from "./standing.ts";
import { words } from "./words.ts";

interface Props {
  readonly register: Register;
  readonly standing: Standing;
}

/** What the certificate says, with the code that opens it. */
export function Particulars({ register, standing }: Props) {
  const say = words();
  const { fields } = register.registered;
  const { state, issuedMs, endsMs, note, rights, entries } = standing;
  const registrar = register.certificate?.rows[0]?.fields.registrar;
  const number = issuedMs > 0 ? fields.certificate : "";
  return (
    <div class="title-particulars">
      <Facts
        rows={[
          [say.number, number && <Id value={number} href={to("certificate", number)} />],
          [say.state, number && wordFor(say.states, state)],
          [say.nationalNumber, entries.national_no && <Id value={entries.national_no} />],
          [say.issued, registrar && number && say.issuedBy(day(issuedMs), <Organisation oid={registrar} />)],
          [say.until, number && lastMoment(endsMs)],
          [say.rights, rights.map(({ kind }) => ledgerWords().rights[kind]).join(" · ")],
          [
            say.applicant,
            listed(applicantsOf(register).map(({ oid }) => <Organisation key={oid} oid={oid} />)),
          ],
          [say.reason, note && <UserText text={note} />],
          [say.about, fields.description?.summary && <UserText text={fields.description.summary} />],
          [say.id, <Id key="id" value={register.id} />],
        ]}
      />
      {number && <CertificateCode number={number} />}
    </div>
  );
}
