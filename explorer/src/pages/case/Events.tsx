import { type Column, Table } from "../../components/Table.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoDay, shortDay } from "../../time.ts";
import { type CaseEvent, eventsOf } from "./events.ts";
import type { CaseRecord } from "./load.ts";
import { words } from "./words.ts";

/** The whole case as one timeline. */
export function Events({ of: record, file }: { of: CaseRecord; file: string }) {
  const say = words();
  const columns: Column<CaseEvent>[] = [
    { title: say.day, show: ({ ms }) => shortDay(ms), csv: ({ ms }) => isoDay(ms) },
    {
      title: say.happening,
      show: ({ happening }) => say.happenings[happening],
      csv: ({ happening }) => say.happenings[happening],
    },
    {
      title: say.about,
      show: ({ about }) => (about ? <TitleName id={about} /> : say.allTitles),
      csv: ({ about }) => (about ? record.nameOf(about) : say.allTitles),
    },
    {
      title: say.by,
      show: ({ by }) => (
        <span>
          {by.map((oid, at) => (
            <>
              {at > 0 && " → "}
              <Organisation oid={oid} />
            </>
          ))}
        </span>
      ),
      csv: ({ by }) => by.map(record.nameOf).join(" → "),
    },
  ];
  return <Table caption={say.timeline} columns={columns} rows={eventsOf(record)} file={`timeline-${file}`} />;
}
