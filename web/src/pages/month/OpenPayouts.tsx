import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import {
  amountColumn,
  codeColumn,
  dayColumn,
  linkedColumn,
  organisationColumn,
} from "../../ledger/columns.tsx";
import { words } from "../../month_end/words.ts";
import { monthOf } from "../../statements/periods.ts";
import { shortDay } from "../../time.ts";
import type { Books, OpenPayout } from "./load.ts";

/** Payouts that were requested but not paid by the month's end. Their money was still at the bank. */
export function OpenPayouts({ books: { payouts, exchange, currency, month, parts } }: { books: Books }) {
  const say = words();
  const requested = ({ fields }: OpenPayout) => Number(fields.ordered_at_s) * 1000;
  const status = ({ fields }: OpenPayout) => {
    if (fields.status === "ordered") return <Badge tone="pending">{say.awaitingBank}</Badge>;
    if (fields.status !== "paid") return <Badge tone="warning">{say.returned}</Badge>;
    return <Badge tone="valid">{say.paidOn(shortDay(Number(fields.ended_at_s) * 1000))}</Badge>;
  };
  const columns: Column<OpenPayout>[] = [
    organisationColumn(say.payee, ({ fields }) => fields.payee),
    codeColumn(say.payout, "id", (id) => <a href={to("object", "payout", id)}>{say.details}</a>),
    dayColumn(say.requested, requested),
    { title: say.status, show: status },
    linkedColumn(
      amountColumn(say.amount, ({ fields }) => fields.amount_minor, currency),
      (row) => to("account", "avail", row.fields.payee, exchange, currency, monthOf(requested(row))),
    ),
  ];
  return (
    <Table
      caption={say.openPayouts}
      columns={columns}
      rows={payouts}
      total={[say.total, "", "", "", figure(parts.transit, currency)]}
      file={`payouts-${month}`}
      empty={say.allPaid}
    />
  );
}
