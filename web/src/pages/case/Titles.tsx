import { share } from "../../amount.ts";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { listed } from "../../listed.ts";
import { certificateColumn } from "../title/CertificateLink.tsx";
import { Shares } from "../title/Holders.tsx";
import { applicantsOf } from "../title/register.ts";
import { TitleBadges } from "../title/TitleBadges.tsx";
import { byName } from "./by_name.ts";
import type { CaseRecord, CaseTitle, Made } from "./load.ts";
import { words } from "./words.ts";

/** Shows the holders of each title's first right. The title's own page has the other rights. */
export function Titles({ of: record }: { of: CaseRecord }) {
  const say = words();
  const holders = ({ standing }: CaseTitle) => standing.rights[0]?.holders ?? [];
  const columns: Column<CaseTitle>[] = [
    byName(record).title(say.name, ({ register }) => register.id),
    {
      title: say.holders,
      show: (title) =>
        holders(title).length > 0 ? (
          <Shares of={holders(title)} />
        ) : (
          <span>
            {say.appliedBy(listed(applicantsOf(title.register).map((oid) => <Organisation oid={oid} />)))}
          </span>
        ),
      csv: (title) =>
        holders(title)
          .map(({ oid, ppm }) => `${record.nameOf(oid)} ${share(ppm)}`)
          .join(", "),
    },
    {
      title: say.status,
      show: ({ standing, register }) => <TitleBadges standing={standing} inherited={register.inherited} />,
      csv: ({ standing }) => standing.state,
    },
    certificateColumn(({ register }) => register.registered.fields.certificate),
  ];
  return (
    <Table
      caption={say.titles}
      columns={columns}
      rows={record.titles}
      headings={csvHeadings().caseTitles()}
      file={`titles-${record.id}`}
    />
  );
}

export function Derived({ of: record }: { of: CaseRecord }) {
  const say = words();
  const columns: Column<Made>[] = [
    byName(record).title(say.name, ({ id }) => id),
    byName(record).organisation(say.maker, ({ maker }) => maker),
    {
      ...statusColumn<Made>(({ state }) => state),
      show: ({ id, state }) => <LiveStatus subject={titleSubject(id)} status={state} />,
    },
  ];
  return (
    <Table
      caption={say.derived}
      columns={columns}
      rows={record.made}
      headings={csvHeadings().derivedTitles()}
      file={`made-${record.id}`}
      empty={say.noDerived}
    />
  );
}
