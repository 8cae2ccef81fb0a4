import { Late } from "../../components/Late.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { linkedColumn, organisationColumn, textColumn, titleColumn } from "../../ledger/columns.tsx";
import { Actors } from "../../ledger/deal/Actors.tsx";
import { addressOfTask } from "../../ledger/deal/task_address.ts";
import { taskName } from "../../ledger/deal/words.ts";
import { words as shared } from "../../ledger/security/words.ts";
import { subjectAddress } from "../../ledger/subject_address.ts";
import { wordFor } from "../../ledger/words.ts";
import { words } from "../../oversight/security_words.ts";
import { lastMoment } from "../../time.ts";
import type { Missing } from "./load.ts";

interface Props {
  readonly rows: readonly Missing[];
  readonly reader: string;
  readonly isRiskRequired: boolean;
}

export function MissingTable({ rows, reader, isRiskRequired }: Props) {
  const say = words();
  const columns: Column<Missing>[] = [
    linkedColumn(
      textColumn(
        say.required,
        ({ action, occasion }) => taskName(action) + (occasion ? ` (${occasion})` : ""),
      ),
      (task) => (task.actors.includes(reader) ? addressOfTask(task.id, task) : undefined),
    ),
    {
      ...organisationColumn<Missing>(shared().owedBy, ({ actors }) => actors[0]),
      show: (task) => <Actors of={task} reader={reader} isFirst />,
      csv: ({ actors }) => actors.join(" "),
    },
    titleColumn(shared().data, ({ scope, id }) => scope?.subject ?? id),
    organisationColumn(shared().recipient, ({ scope }) => scope?.recipient),
    {
      title: shared().status,
      show: ({ subject, due_ms, overdue }) => {
        if (!due_ms)
          return <a href={subjectAddress(subject)}>{wordFor(say.consequences, subject.split("/")[0])}</a>;
        const last = lastMoment(Number(due_ms));
        return overdue ? <Late until={last} /> : say.due(last);
      },
    },
  ];
  return (
    <>
      <Table
        caption={say.tabs.missing}
        columns={columns}
        rows={rows}
        file="missing-assessments"
        empty={say.noMissing}
      />
      {!isRiskRequired && <p class="quiet">{say.riskOff}</p>}
    </>
  );
}
