import { to } from "../address.ts";
import { Late } from "../components/Late.tsx";
import type { Column } from "../components/Table.tsx";
import { Table, type TableProps } from "../components/Table.tsx";
import { organisationColumn, titleColumn } from "../ledger/columns.tsx";
import { Actors } from "../ledger/deal/Actors.tsx";
import { addressOfTask } from "../ledger/deal/task_address.ts";
import { actionLabel, taskName } from "../ledger/deal/words.ts";
import { TitleName } from "../ledger/NameLinks.tsx";
import { isoMoment, shortDay } from "../time.ts";
import { words } from "./case_words.ts";
import type { OpenCase } from "./open_cases.ts";

interface Props extends Pick<TableProps<OpenCase>, "caption" | "pageSize"> {
  readonly cases: readonly OpenCase[];
}

export function OpenTable({ cases, ...rest }: Props) {
  const say = words();
  const lastDay = ({ next }: OpenCase) => shortDay(Number(next.due_ms) - 1);
  const columns: Column<OpenCase>[] = [
    {
      ...titleColumn(say.case, ({ about }: OpenCase) => about),
      show: ({ about, kind, id }) =>
        about ? <TitleName id={about} page="case" /> : <a href={to("object", kind, id)}>{say.proposal}</a>,
      csv: ({ about, id }) => about || id,
    },
    {
      title: say.duty,
      show: ({ id, next, isForReader }) =>
        isForReader ? <a href={addressOfTask(id, next)}>{taskName(next.action)}</a> : taskName(next.action),
      csv: ({ next }) => actionLabel(next.action),
    },
    { ...organisationColumn(say.filedBy, ({ by }: OpenCase) => by), isMinor: true },
    {
      title: say.responsible,
      show: ({ next, isForReader }) => (isForReader ? say.you : <Actors of={next} reader={undefined} />),
      csv: ({ next }) => next.actors.join(" "),
    },
    {
      title: say.deadline,
      show: (one) => (one.next.overdue ? <Late until={lastDay(one)} /> : lastDay(one)),
      csv: ({ next }) => isoMoment(Number(next.due_ms)),
    },
  ];
  return <Table columns={columns} rows={cases} file="cases" empty={say.noCases} {...rest} />;
}
