import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Badge } from "../../components/Badge.tsx";
import { lazy } from "../../components/lazy.tsx";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { UserNote } from "../../components/UserText.tsx";
import { csvText, textCell } from "../../download.ts";
import { dayColumn } from "../../ledger/columns.tsx";
import { choiceWord, wordFor } from "../../ledger/words.ts";
import { words } from "../../oversight/case_words.ts";
import { OrderTable } from "../../oversight/OrderTable.tsx";
import { words as orderWords } from "../../oversight/order_words.ts";
import { isoDay } from "../../time.ts";
import { byName } from "./by_name.ts";
import type { CaseRecord, Objection } from "./load.ts";

const Seizures = lazy(() => import("../../oversight/Seizures.tsx"));

/** Objections and regulatory orders, including those that have ended. */
export function Disputes({ of: record, who }: { of: CaseRecord; who: Who | undefined }) {
  const { id, objections, orders } = record;
  const say = words();

  const columns: Column<Objection>[] = [
    byName(record).organisation(say.objector, ({ fields }) => fields.objector),
    {
      title: say.ground,
      show: ({ id, fields }) => [
        <a href={to("object", "objection", id)}>{choiceWord(fields.ground)}</a>,
        <UserNote text={fields.note} />,
      ],
      csv: ({ fields }) => `${fields.ground}: ${fields.note}`,
    },
    dayColumn(say.deadline, ({ fields }) => Number(fields.decide_by_s) * 1000 - 1),
    {
      title: say.status,
      show: ({ fields: { status, reason } }) => [
        <Badge tone={status === "open" ? "pending" : "inactive"}>{wordFor(say.outcomes, status)}</Badge>,
        <UserNote text={reason} />,
      ],
      csv: ({ fields }) => `${fields.status}: ${fields.reason}`,
    },
  ];
  return (
    <>
      <OrderTable orders={orders} who={who} file={`orders-${id}`} csv={() => ordersCsv(record)} />
      {record.seizures.length > 0 && <Seizures of={record.seizures} orders={orders} />}
      <Table
        caption={say.objections}
        columns={columns}
        rows={objections}
        file={`objections-${id}`}
        empty={say.noObjections}
      />
    </>
  );
}

function ordersCsv({ orders, nameOf }: CaseRecord): string {
  const say = orderWords();
  const date = (seconds: string) => (seconds === "0" ? "" : isoDay(Number(seconds) * 1000));
  const rows = orders.map(({ fields: { regulator, freeze, from_s, lifted_at_s } }) =>
    [
      nameOf(regulator),
      freeze.subject ? nameOf(freeze.subject) : say.allTitles,
      freeze.reason ?? "",
      date(from_s),
      date(lifted_at_s),
    ].map(textCell),
  );
  return csvText([[say.regulator, say.target, say.reason, say.issued, say.liftedOn], ...rows]);
}
