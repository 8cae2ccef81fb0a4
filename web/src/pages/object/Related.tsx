import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import type { RelatedSubject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserNote } from "../../components/UserText.tsx";
import { dateColumn } from "../../ledger/columns.tsx";
import { type SubjectFields, subjectAmount, subjectName } from "../../ledger/describe.ts";
import { subjectLabel } from "../../ledger/labels/labels.ts";
import { statusColumn } from "../../ledger/Status.tsx";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

type Row = RelatedSubject<SubjectFields>;

const limit = 200;

function Item({ row: { subject, kind, id, fields } }: { row: Row }) {
  const name = useLoaded(() => subjectName(fields), []).value;
  return (
    <>
      <a href={subjectAddress(subject)}>{subjectLabel(kind, id)}</a>
      <UserNote text={name} />
    </>
  );
}

/** The readable subjects that refer to this one. */
export function Related({ subject }: { subject: string }) {
  const path = `/v1/related?${new URLSearchParams({ to: subject })}&limit=${limit}`;
  const page = useLoaded((signal) => ask<{ subjects: Row[]; next?: string }>(path, { signal }), [path]);
  const say = words();
  const columns: Column<Row>[] = [
    {
      title: say.item,
      show: (row) => <Item key={row.subject} row={row} />,
      text: async ({ kind, id, fields }) => `${subjectLabel(kind, id)} ${await subjectName(fields)}`,
    },
    statusColumn(({ fields }) => fields.status),
    { title: say.amount, figures: true, show: ({ fields }) => subjectAmount(fields) },
    { ...dateColumn(say.lastChanged, ({ last }) => last.time_ms), isMinor: true },
  ];
  return (
    <Answer of={page} isPart>
      {({ subjects, next }) => (
        <>
          {subjects.length > 0 && (
            <Table caption={say.related} columns={columns} rows={subjects} pageSize={8} />
          )}
          {next && <p class="quiet">{say.relatedLimit(count(subjects.length))}</p>}
        </>
      )}
    </Answer>
  );
}
