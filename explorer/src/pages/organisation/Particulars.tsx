import { Facts } from "../../components/Facts.tsx";
import { Id } from "../../components/Id.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { industryName, regionName } from "../../ledger/places.ts";
import { words as ledgerWords, wordFor } from "../../ledger/words.ts";
import type { OrganisationRecord } from "./load.ts";
import { words } from "./words.ts";

export function Particulars({ record: { subject, oid, change } }: { record: OrganisationRecord }) {
  const { kinds, profile = {}, status, admitted_by, suspended_by } = subject.fields;
  const say = words();
  const terms = ledgerWords();
  return (
    <Facts
      rows={[
        [say.code, <Id key="code" value={oid} />],
        [say.kinds, kinds.map((kind) => wordFor(terms.organisations, kind)).join(" · ")],
        [
          say.state,
          suspended_by ? say.suspendedBy(<Organisation oid={suspended_by} />) : wordFor(terms.states, status),
        ],
        [say.reason, change?.reason && <UserText text={change.reason} />],
        [say.region, regionName(profile.region ?? "") || say.everywhere],
        [say.industry, industryName(profile.industry ?? "")],
        [say.admittedBy, admitted_by ? <Organisation oid={admitted_by} /> : say.founding],
        [say.parent, profile.parent && <Organisation oid={profile.parent} />],
      ]}
    />
  );
}
