import { to } from "../../address.ts";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { Late } from "../../components/Late.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { DealStatus } from "../../deals/status.tsx";
import { words as dealWords } from "../../deals/words.ts";
import { amountColumn, dayColumn, organisationColumn, titleColumn } from "../../ledger/columns.tsx";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { words } from "../../month_end/words.ts";
import { lastMoment, shortDay } from "../../time.ts";
import type { Unsettled } from "./before.ts";
import type { Books } from "./load.ts";

interface Props extends Pick<Books, "unsettled" | "pending"> {
  /** Absent if the rows can have different currencies. */
  readonly currency?: string;
  readonly file: string;
}

/** Accepted deliveries that await settlement, or did so at a month's end. */
export function UnsettledTable({ unsettled, pending, currency, file }: Props) {
  const say = words();
  const settlement = ({ id, n, contract, settledMs }: Unsettled) => {
    if (settledMs) return <Badge tone="valid">{say.settledOn(shortDay(settledMs))}</Badge>;
    const task = pending
      .get(id)
      ?.tasks.find(({ action, milestone }) => action === "settle" && milestone === n);
    if (!task) return undefined;
    if (task.blocked) return <DealStatus of={task.blocked.code === "E_DISPUTED" ? "disputed" : "blocked"} />;
    // The seller of a purchase settles it first.
    if (task.actors.join() === contract.seller)
      return dealWords().waitingFor(<Organisation oid={contract.seller} />);
    const due = task.due_ms && say.due(lastMoment(Number(task.due_ms)));
    return (
      <>
        <Button href={taskAddress(id, task.action, n)}>{say.settle}</Button>
        <div class="quiet">{due && task.overdue ? <Late until={due} /> : due}</div>
      </>
    );
  };
  const columns: Column<Unsettled>[] = [
    titleColumn(say.product, (row) => row.contract.product),
    {
      title: say.contract,
      show: ({ id, n }) => <a href={to("deal", id)}>{say.milestone(String(n))}</a>,
      csv: ({ id }) => id,
    },
    organisationColumn(say.buyer, (row) => row.contract.buyer),
    dayColumn(say.accepted, (row) => Number(row.milestone.accepted_at_s) * 1000),
    amountColumn(
      say.amount,
      (row) => row.milestone.amount_minor,
      currency ?? ((row) => row.contract.currency),
    ),
    { title: say.settlement, show: settlement },
  ];
  return (
    <Table caption={say.unsettled} columns={columns} rows={unsettled} file={file} empty={say.allSettled} />
  );
}
