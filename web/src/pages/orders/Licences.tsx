import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { words } from "../../deals/list_words.ts";
import { type LicenceRow, licenceKinds, licenceSides } from "../../deals/lists.ts";
import { LicenceTable } from "../../deals/tables.tsx";
import { ledgerTime, relatedPath } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { Sides } from "./Sides.tsx";

export default membersOnly(function Licences({ who, ...address }) {
  const clock = useLoaded(ledgerTime, []);
  const say = words();
  return (
    <>
      <PageHeader title={say.pages.licences}>{say.licencesSummary}</PageHeader>
      <Sides
        address={address}
        path={relatedPath(`org/${who.oid}`, licenceKinds)}
        context={clock}
        split={(subjects) => licenceSides(subjects, who.oid)}
        current={[say.onlyActive, ({ status }: LicenceRow) => status === "active"]}
      >
        {(side, table) => (
          <LicenceTable
            key={side}
            {...table}
            caption={say.sides[side]}
            isSeller={side === "granted"}
            file={`licences-${side}`}
          />
        )}
      </Sides>
    </>
  );
});
