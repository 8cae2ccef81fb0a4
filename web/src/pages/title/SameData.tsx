import type { OtherTitle, TitleStory } from "circula/internal";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { dayColumn } from "../../ledger/columns.tsx";
import { certificateColumn } from "../../titles/CertificateLink.tsx";
import { Party } from "../../titles/Party.tsx";
import { words } from "../../titles/words.ts";

/** Other valid titles to the same data. They coexist with this one. */
export function SameData({ story }: { story: TitleStory }) {
  const { id, others, description } = story;
  const say = words();
  const party = (title: string, of: (other: OtherTitle) => string): Column<OtherTitle> => ({
    title,
    show: (other) => <Party id={of(other)} story={story} />,
    csv: (other) => story.names.get(of(other)) || of(other),
  });
  const columns: Column<OtherTitle>[] = [
    party(say.name, (title) => title.id),
    party(say.applicant, (title) => title.applicant),
    certificateColumn((title) => title.certificate),
    dayColumn(say.validUntil, (title) => Number(title.valid_to_s) * 1000 - 1),
  ];
  return (
    <>
      {description?.content?.salted && <p class="quiet">{say.salted}</p>}
      {others.length > 0 && (
        <Table caption={say.sameData} columns={columns} rows={others} file={`same-data-${id}`} />
      )}
    </>
  );
}
