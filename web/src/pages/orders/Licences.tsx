import { Answer } from "../../components/Answer.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadLicences } from "./load.ts";
import { Sides } from "./Sides.tsx";
import { LicenceTable } from "./tables.tsx";
import { words } from "./words.ts";

export default membersOnly(function Licences({ who, ...address }) {
  const loaded = useLoaded((signal) => loadLicences(who.oid, signal), [who.oid]);
  const say = words();
  return (
    <>
      <PageHeader title={say.pages.licences}>{say.licencesSummary}</PageHeader>
      <Answer of={loaded} isPart>
        {(lists) => (
          <Sides
            address={address}
            lists={lists}
            current={[say.onlyActive, ({ status }) => status === "active"]}
          >
            {(side, rows) => (
              <LicenceTable
                key={side}
                caption={say.sides[side]}
                rows={rows}
                isSeller={side === "granted"}
                file={`licences-${side}`}
              />
            )}
          </Sides>
        )}
      </Answer>
    </>
  );
});
