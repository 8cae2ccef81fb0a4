import { to } from "../../address.ts";
import { figure, sum } from "../../amount.ts";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Section } from "../../components/Layout.tsx";
import type { Column } from "../../components/Table.tsx";
import { Table } from "../../components/Table.tsx";
import { amountColumn, dayColumn, linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { channelOf, words } from "../../oversight/case_words.ts";
import { byName } from "./by_name.ts";
import type { CaseRecord } from "./load.ts";
import type { Payment, Recipient } from "./totals.ts";
import { paymentsOf, recipientsOf } from "./totals.ts";

/** Sales, refunds and guarantee payments, and each organisation's part of them. */
export function Payments({ of: record }: { of: CaseRecord }) {
  const payments = paymentsOf(record.money);
  if (payments.length === 0)
    return (
      <Section>
        <EmptyState title={words().noPayments} />
      </Section>
    );
  return [...new Set(payments.map(({ currency }) => currency))]
    .sort()
    .map((currency) => (
      <InCurrency
        key={currency}
        record={record}
        currency={currency}
        payments={payments.filter((one) => one.currency === currency)}
      />
    ));
}

const sumKinds = ["sale", "refund", "guarantee", "net"] as const;

function InCurrency({
  record,
  currency,
  payments,
}: {
  record: CaseRecord;
  currency: string;
  payments: Payment[];
}) {
  const say = words();
  const recipients = recipientsOf(record.money).filter((one) => one.currency === currency);
  const total = (label: string, includes: (payment: Payment) => boolean) => (
    <Figure
      label={label}
      unit={currency}
      value={figure(sum(payments.filter(includes).map(({ minor }) => minor)), currency)}
    />
  );
  const recipientColumns: Column<Recipient>[] = [
    byName(record).organisation(say.organisation, ({ oid }) => oid),
    ...sumKinds.map((kind) => amountColumn(say.sums[kind], (row: Recipient) => row[kind], currency)),
  ];
  const paymentColumns: Column<Payment>[] = [
    linkedColumn(
      textColumn(say.type, ({ kind }) => say.paymentKinds[kind]),
      ({ kind, id }) => to(kind === "guarantee" ? "record" : "sale", id),
    ),
    dayColumn(say.posted, ({ postedMs }) => postedMs),
    {
      ...byName(record).title(say.product, ({ product }: Payment) => product),
      isMinor: true,
    },
    byName(record).organisation(say.payer, (payment) => payment.from),
    byName(record).organisation(say.payee, (payment) => payment.to),
    textColumn<Payment>(say.channel, channelOf),
    amountColumn(say.amount, ({ minor }) => minor, currency),
  ];
  return (
    <>
      <Figures>
        {total(say.exchangeSales, ({ kind, exchange }) => kind === "sale" && exchange !== "")}
        {total(say.reportedDeals, ({ kind, exchange }) => kind === "sale" && exchange === "")}
        {total(say.sums.refund, ({ kind }) => kind === "refund")}
        {total(say.sums.guarantee, ({ kind }) => kind === "guarantee")}
      </Figures>
      <Table
        caption={say.recipients}
        columns={recipientColumns}
        rows={recipients}
        total={[
          say.total,
          ...sumKinds.map((kind) => figure(sum(recipients.map((row) => row[kind])), currency)),
        ]}
        file={`recipients-${record.id}-${currency}`}
      />
      {payments.some(({ kind }) => kind === "guarantee") && <p class="quiet">{say.guaranteesCancel}</p>}
      <Table
        caption={say.payments}
        columns={paymentColumns}
        rows={payments}
        file={`payments-${record.id}-${currency}`}
      />
    </>
  );
}
