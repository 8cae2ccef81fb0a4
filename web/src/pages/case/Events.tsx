import { type Column, Table } from "../../components/Table.tsx";
import { dayColumn, textColumn } from "../../ledger/columns.tsx";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { words } from "../../oversight/case_words.ts";
import { words as orderWords } from "../../oversight/order_words.ts";
import { type CaseEvent, eventsOf } from "./events.ts";
import type { CaseRecord } from "./load.ts";

/** The whole case as one timeline. */
export function Events({ of: record }: { of: CaseRecord }) {
  const say = words();
  const columns: Column<CaseEvent>[] = [
    dayColumn(say.date, ({ ms }) => ms),
    textColumn(say.event, ({ happening }) => say.events[happening]),
    {
      title: say.ownershipTitle,
      show: ({ about }) => (about ? <TitleName id={about} /> : orderWords().allTitles),
      csv: ({ about }) => (about ? record.nameOf(about) : orderWords().allTitles),
    },
    {
      title: say.parties,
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
  return (
    <Table
      caption={say.tabs.timeline}
      columns={columns}
      rows={eventsOf(record)}
      file={`timeline-${record.id}`}
    />
  );
}
