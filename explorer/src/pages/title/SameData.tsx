import { to } from "../../address.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoDay, shortDay } from "../../time.ts";
import type { OtherTitle } from "./others.ts";
import type { Register } from "./register.ts";
import { words } from "./words.ts";

/** Who else has a title to the same data: none excludes another. */
export function SameData({ register: { id, others, registered } }: { register: Register }) {
  const say = words();
  const isSalted = registered.fields.description?.content?.salted === true;
  if (others.length === 0 && !isSalted) return null;
  return (
    <section>
      <h2>{say.sameData}</h2>
      {isSalted && <p>{say.salted}</p>}
      {others.length > 0 && (
        <Table caption={say.sameDataToday} columns={columns()} rows={others} file={`same-data-${id}`} />
      )}
    </section>
  );
}

function columns(): Column<OtherTitle>[] {
  const say = words();
  const untilMs = ({ valid_to_s }: OtherTitle) => Number(valid_to_s) * 1000 - 1;
  return [
    { title: say.name, show: ({ id }) => <TitleName id={id} />, csv: ({ id }) => id },
    {
      title: say.applicant,
      show: ({ applicant }) => <Organisation oid={applicant} />,
      csv: ({ applicant }) => applicant,
    },
    {
      title: say.number,
      show: ({ certificate }) => <Id value={certificate} href={to("certificate", certificate)} />,
      csv: ({ certificate }) => certificate,
    },
    {
      title: say.until,
      show: (title) => shortDay(untilMs(title)),
      csv: (title) => isoDay(untilMs(title)),
    },
  ];
}
