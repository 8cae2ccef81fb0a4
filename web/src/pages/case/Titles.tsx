import type { Holder } from "circula";
import { share } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { Facts } from "../../components/Facts.tsx";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { liveStatusColumn } from "../../ledger/restriction/Restriction.tsx";
import { rightKinds } from "../../ledger/titles.ts";
import { listed } from "../../listed.ts";
import { words } from "../../oversight/case_words.ts";
import { shortDay } from "../../time.ts";
import { certificateColumn } from "../../titles/CertificateLink.tsx";
import { Shares } from "../../titles/Holders.tsx";
import { applicantsOf, standingOf } from "../../titles/standing.ts";
import { TitleBadges } from "../../titles/TitleBadges.tsx";
import { rightName } from "../../titles/words.ts";
import { byName } from "./by_name.ts";
import type { CaseRecord, CaseTitle, Made } from "./load.ts";

export function Titles({ of: record }: { of: CaseRecord }) {
  const say = words();
  const shares = (holders: readonly Holder[]) =>
    holders.map(({ oid, ppm }) => `${record.nameOf(oid)} ${share(ppm)}`).join(", ");
  const columns: Column<CaseTitle>[] = [
    byName(record).title(say.name, ({ register }) => register.id),
    {
      title: say.holders,
      show: (title) => <Rights of={title} />,
      csv: ({ story }) =>
        standingOf(story)
          .rights.map(({ kind, holders }) => `${rightName(kind)}: ${shares(holders)}`)
          .join("; "),
    },
    {
      title: say.status,
      show: ({ story, register }) => <TitleBadges story={story} inherited={register.inherited} />,
      csv: ({ story }) => story.state,
    },
    certificateColumn(({ story }) => story.certificate?.number ?? ""),
  ];
  return <Table caption={say.titles} columns={columns} rows={record.titles} file={`titles-${record.id}`} />;
}

/** The holders of each right, and the seizures that moved it. */
function Rights({ of: { story } }: { of: CaseTitle }) {
  const say = words();
  if (story.rights.length === 0)
    return <span>{say.appliedBy(listed(applicantsOf(story).map((oid) => <Organisation oid={oid} />)))}</span>;
  return (
    <Facts
      rows={story.rights.map(({ letter, changes }) => [
        rightName(rightKinds[letter]),
        [
          <Shares of={changes.at(-1)?.after ?? []} />,
          ...changes
            .filter(({ step }) => step === "seized")
            .map(({ from = "", ppm, timeMs }) => (
              <div>
                <Badge tone="down">{say.events.seized}</Badge>{" "}
                {say.seizedFrom(share(ppm), <Organisation oid={from} />, shortDay(Number(timeMs)))}
              </div>
            )),
        ],
      ])}
    />
  );
}

export function Derived({ of: record }: { of: CaseRecord }) {
  const say = words();
  const columns: Column<Made>[] = [
    byName(record).title(say.name, ({ id }) => id),
    byName(record).organisation(say.maker, ({ maker }) => maker),
    liveStatusColumn(
      ({ id }) => titleSubject(id),
      ({ state }) => state,
    ),
  ];
  return (
    <Table
      caption={say.derived}
      columns={columns}
      rows={record.made}
      file={`made-${record.id}`}
      empty={say.noDerived}
    />
  );
}
