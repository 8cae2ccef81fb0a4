import { Id } from "../../components/Id.tsx";
import { Late } from "../../components/Late.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Actors } from "../../ledger/deal/NextStep.tsx";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { actionLabel } from "../../ledger/deal/words.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoMoment, shortDay } from "../../time.ts";
import type { OpenCase, OpenCases } from "./open.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: OpenCases;
  readonly pageSize?: number;
}

/** What has a deadline: whose turn it is, and until when. */
export function OpenTable({ of: { cases }, ...rest }: Props) {
  const say = words();
  const lastDay = ({ next: { due_ms } }: OpenCase) => shortDay(Number(due_ms) - 1);
  const what = ({ next }: OpenCase) => actionLabel(next.action);
  const columns: Column<OpenCase>[] = [
    {
      title: say.title,
      show: ({ about, id }) => (about ? <TitleName id={about} page="case" /> : <Id value={id} />),
      csv: ({ about, id }) => about || id,
    },
    { title: say.waits, show: what, csv: what },
    { title: say.from, show: ({ by }) => <Organisation oid={by} />, csv: ({ by }) => by },
    {
      title: say.turn,
      show: ({ id, next, isForReader }) =>
        isForReader ? (
          <a href={taskAddress(id, next.action)}>{say.you}</a>
        ) : (
          <Actors of={next} reader={undefined} />
        ),
      csv: ({ next }) => next.actors.join(" "),
    },
    {
      title: say.deadline,
      show: (one) => (one.next.overdue ? <Late until={lastDay(one)} /> : lastDay(one)),
      csv: ({ next: { due_ms } }) => isoMoment(Number(due_ms)),
    },
  ];
  if (cases.length === 0) return null;
  return <Table caption={say.openCases} columns={columns} rows={cases} file="cases" {...rest} />;
}
