import { plainAmount } from "circula/internal";
import { to } from "../address.ts";
import { Badge } from "../components/Badge.tsx";
import { type Column, Table } from "../components/Table.tsx";
import { amountColumn, dayColumn, linkedColumn, organisationColumn } from "../ledger/columns.tsx";
import type { Payment } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly payments: readonly Payment[];
  readonly currency: string;
  /** The statuses are as of this time. */
  readonly atMs: number;
  readonly file: string;
  /** The exchanges whose settlement bank the reader is. */
  readonly served?: readonly string[];
}

const tones = {
  unpaid: "pending",
  overdue: "overdue",
  paid: "pending",
  received: "pending",
  complete: "valid",
} as const;

export function statusAt({ paid_at_s, received_at_s, cycle }: Payment, ms: number): keyof typeof tones {
  const hasPassed = (seconds: string) => Number(seconds) > 0 && Number(seconds) * 1000 <= ms;
  if (hasPassed(paid_at_s)) return hasPassed(received_at_s) ? "complete" : "paid";
  if (hasPassed(cycle.fields.pay_by_s)) return "overdue";
  return hasPassed(received_at_s) ? "received" : "unpaid";
}

const reportAddress = (operation: "paid" | "received", payment: Payment) =>
  to("new", `clearing ${operation}`, {
    [`${operation}.cycle`]: payment.cycle.id,
    [`${operation}.from`]: payment.from,
    [`${operation}.to`]: payment.to,
    [`${operation}.amount_minor`]: plainAmount(BigInt(payment.amount_minor), payment.cycle.fields.currency),
  });

export function Payments({ payments, currency, atMs, file, served = [] }: Props) {
  const say = words();
  const report = (row: Payment, operation: "paid" | "received", exchange: string) =>
    served.includes(exchange) &&
    !Number(row[`${operation}_at_s`]) && (
      <p>
        <a href={reportAddress(operation, row)}>{say.report[operation]}</a>
      </p>
    );
  const columns: Column<Payment>[] = [
    linkedColumn<Payment>(
      dayColumn(say.cutOn, ({ cycle }) => `${cycle.fields.cut_at_s}000`),
      ({ cycle }) => to("cycle", cycle.id),
    ),
    organisationColumn(say.debtor, (row) => row.from),
    organisationColumn(say.creditor, (row) => row.to),
    amountColumn(say.amount, (row) => row.amount_minor, currency),
    dayColumn(say.payBy, ({ cycle }) => Number(cycle.fields.pay_by_s) * 1000 - 1),
    {
      title: say.status,
      show: (row) => (
        <div>
          <Badge tone={tones[statusAt(row, atMs)]}>{say.statuses[statusAt(row, atMs)]}</Badge>
          {report(row, "paid", row.from)}
          {report(row, "received", row.to)}
        </div>
      ),
      csv: (row) => say.statuses[statusAt(row, atMs)],
    },
  ];
  return (
    <Table caption={say.payments} columns={columns} rows={payments} file={file} empty={say.noPayments} />
  );
}
