import { plainAmount } from "circula";
import { money } from "../../amount.ts";
import { Late } from "../../components/Late.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { words as actWords, outcomeLabel } from "../../ledger/deal/words.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoMoment, lastMoment } from "../../time.ts";
import { addressOf, type Task } from "./task.ts";
import { actName, words } from "./words.ts";

interface Props {
  readonly caption: string;
  readonly tasks: readonly Task[];
  readonly file: string;
}

/** A bank may pay from this list or its CSV file without opening the task, so the name carries the warning. */
function taskName({ next, about }: Task): string {
  const name = actName(next.action) + (next.blocked ? actWords().blocked(next.blocked.code) : "");
  return about.kind === "payout" && about.frozenBy ? words().frozen(name) : name;
}

/** Each task with its deadline; its name opens the draft. */
export function TaskTable({ caption, tasks, file }: Props) {
  const say = words();
  const columns: Column<Task>[] = [
    {
      title: say.task,
      show: (task) => <a href={addressOf(task)}>{taskName(task)}</a>,
      csv: taskName,
    },
    {
      title: say.about,
      show: ({ title }) => title && <TitleName id={title} />,
      csv: ({ title, id }) => title ?? id,
    },
    {
      title: say.party,
      show: ({ party }) => party && <Organisation oid={party} />,
      csv: ({ party }) => party ?? "",
    },
    {
      title: say.amount,
      figures: true,
      show: ({ amountMinor, currency }) => amountMinor && currency && money(amountMinor, currency),
      csv: ({ amountMinor, currency = "" }) =>
        amountMinor ? `${plainAmount(BigInt(amountMinor), currency)} ${currency}` : "",
    },
    {
      title: say.by,
      show: ({ next }) => {
        if (next.due_ms === undefined) return undefined;
        const until = lastMoment(Number(next.due_ms));
        return next.overdue ? <Late until={until} /> : until;
      },
      csv: ({ next }) => (next.due_ms === undefined ? "" : isoMoment(Number(next.due_ms))),
    },
    {
      title: say.otherwise,
      show: ({ next: { otherwise } }) => otherwise && outcomeLabel(otherwise),
    },
  ];
  return <Table caption={caption} columns={columns} rows={tasks} file={file} />;
}
