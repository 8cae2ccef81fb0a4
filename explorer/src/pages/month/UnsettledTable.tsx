import { plainAmount } from "circula";
import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Late } from "../../components/Late.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { isoDay, lastMoment, shortDay } from "../../time.ts";
import type { Unsettled } from "./before.ts";
import type { Books } from "./load.ts";
import { words } from "./words.ts";

/** Deliveries that were accepted by the end of the month, and not settled then. */
export function UnsettledTable({ books }: { books: Books }) {
  const say = words();
  const { unsettled, currency, month, pending } = books;
  const acceptedMs = ({ milestone }: Unsettled) => Number(milestone.accepted_at_s) * 1000;
  const settleBy = ({ id, n, settledMs }: Unsettled) => {
    if (settledMs) return say.settledOn(shortDay(settledMs));
    const next = pending.get(id)?.tasks.find(({ milestone }) => milestone === n);
    if (!next?.due_ms) return undefined;
    const until = lastMoment(Number(next.due_ms));
    return (
      <a href={taskAddress(id, next.action, n)}>
        {next.overdue ? <Late until={until} /> : say.settleBy(until)}
      </a>
    );
  };
  const columns: Column<Unsettled>[] = [
    {
      title: say.product,
      show: ({ contract }) => <TitleName id={contract.product} />,
      csv: ({ contract }) => contract.product,
    },
    {
      title: say.deal,
      show: ({ id }) => <a href={to("deal", id)}>{id.slice(0, 9)}</a>,
      csv: ({ id }) => id,
    },
    {
      title: say.buyer,
      show: ({ contract }) => <Organisation oid={contract.buyer} />,
      csv: ({ contract }) => contract.buyer,
    },
    {
      title: say.accepted,
      show: (one) => shortDay(acceptedMs(one)),
      csv: (one) => isoDay(acceptedMs(one)),
    },
    { title: say.toSettle, show: settleBy },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ id, milestone }) => <a href={to("deal", id)}>{figure(milestone.amount_minor, currency)}</a>,
      csv: ({ milestone }) => plainAmount(BigInt(milestone.amount_minor), currency),
    },
  ];
  return (
    <Table
      caption={say.unsettled}
      columns={columns}
      rows={unsettled}
      file={`not-settled-${month}`}
      empty={say.allSettled}
    />
  );
}
