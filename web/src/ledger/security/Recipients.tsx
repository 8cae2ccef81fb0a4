import { Table } from "../../components/Table.tsx";
import { dayColumn, organisationColumn, titleColumn } from "../columns.tsx";
import type { Duty, Recipient } from "./duties.ts";
import { dutyColumns } from "./duty_columns.tsx";
import { words } from "./words.ts";

type Row = Recipient & Partial<Duty>;

const urgency = ({ status = "done" }: Row) => ["overdue", "open", "late", "done"].indexOf(status);

/** One row for each duty, and for each recipient without any. */
export default function Recipients({ of, reader }: { of: readonly Recipient[]; reader: string | undefined }) {
  const say = words();
  const rows = of.flatMap((one): Row[] =>
    one.duties.length > 0 ? one.duties.map((duty) => ({ ...one, ...duty })) : [one],
  );
  return (
    <>
      <Table<Row>
        caption={say.recipients}
        columns={[
          organisationColumn(say.recipient, ({ recipient }) => recipient),
          titleColumn(say.data, ({ title }) => title),
          { ...dayColumn<Row>(say.received, ({ received_ms }) => received_ms), isMinor: true },
          ...dutyColumns(reader),
        ]}
        rows={rows.sort((a, b) => urgency(a) - urgency(b))}
        file="data-recipients"
        empty={say.noRecipients}
      />
      <p class="quiet">{say.recipientsNote}</p>
    </>
  );
}
