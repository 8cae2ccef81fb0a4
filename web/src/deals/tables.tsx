import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { EmptyState } from "../components/EmptyState.tsx";
import { type Column, Table, type TableProps } from "../components/Table.tsx";
import { amountColumn, dateColumn, dayColumn, organisationColumn, titleColumn } from "../ledger/columns.tsx";
import { Purposes } from "../ledger/deal/Purposes.tsx";
import { wordFor } from "../ledger/words.ts";
import { words } from "./list_words.ts";
import type { LicenceRow, OrderRow } from "./lists.ts";
import { DealStatus, NextTask, ProductName } from "./status.tsx";
import { paidUntilText, type Subscription } from "./subscription.ts";
import { words as dealWords } from "./words.ts";

interface Props<Row> extends Pick<TableProps<Row>, "caption" | "rows" | "more" | "file" | "actions"> {
  readonly isSeller?: boolean;
}

const productColumn = <Row extends { product: string }>(href: (row: Row) => string): Column<Row> => ({
  ...titleColumn(dealWords().product, (row: Row) => row.product),
  show: (row) => (
    <a href={href(row)}>
      <ProductName id={row.product} />
    </a>
  ),
});

/** The product and the order number. */
export function dealColumn(): Column<OrderRow> {
  const product = productColumn<OrderRow>(({ id }) => to("deal", id));
  return {
    ...product,
    show: (row) => (
      <div>
        {product.show(row)}
        <div class="quiet">{row.number}</div>
      </div>
    ),
    moreCsv: [...(product.moreCsv ?? []), [dealWords().orderNumber, (row) => row.number]],
    text: async (row) => `${await product.text?.(row)} ${row.number}`,
  };
}

export const statusColumn = (): Column<{ status: string }> => ({
  title: dealWords().status,
  show: ({ status }) => <DealStatus of={status} />,
  csv: ({ status }) => wordFor(dealWords().statuses, status),
});

function paidUntilColumns(rows: readonly { subscription: Subscription | undefined }[]) {
  type Row = (typeof rows)[number];
  const lastMs = ({ subscription }: Row) =>
    subscription?.paid_until_ms && Number(subscription.paid_until_ms) - 1;
  const column: Column<Row> = {
    ...dayColumn(dealWords().subscription.paidUntil, (row: Row) => lastMs(row) || undefined),
    show: ({ subscription }) => subscription && paidUntilText(subscription),
  };
  return rows.some(({ subscription }) => subscription) ? [column] : [];
}

/** An order names its seller only after acceptance, but usually just one holder can accept it. */
const soleActor = ({ tasks: [task] }: OrderRow) => (task?.actors.length === 1 ? task.actors[0] : undefined);

function Empty({ title, isSeller }: { title: string; isSeller: boolean }) {
  const say = words();
  return (
    <EmptyState
      title={title}
      action={
        <Button href={to(isSeller ? "sell" : "catalogue")}>{isSeller ? say.listProduct : say.browse}</Button>
      }
    />
  );
}

interface OrderProps extends Props<OrderRow> {
  readonly reader: string;
  /** The amounts on hold by contract subject, which replace the totals. */
  readonly held?: ReadonlyMap<string, bigint>;
}

export function OrderTable({ isSeller = false, reader, held, ...table }: OrderProps) {
  const say = dealWords();
  const party = isSeller ? "buyer" : "seller";
  const counterparty = organisationColumn<OrderRow>(say[party], (row) => row[party] || soleActor(row));
  const columns: Column<OrderRow>[] = [
    dealColumn(),
    { ...counterparty, show: (row) => counterparty.show(row) || words().notAccepted, isMinor: !isSeller },
    statusColumn(),
    ...paidUntilColumns(table.rows),
    { title: say.next, show: ({ tasks }) => <NextTask of={tasks} reader={reader} /> },
    { ...dateColumn(words().updated, (row) => row.updatedMs), isMinor: true },
    amountColumn(held ? words().held : say.net, (row) => held?.get(row.subject) ?? row.netMinor),
  ];
  return (
    <Table {...table} columns={columns} empty={<Empty title={words().noOrders} isSeller={isSeller} />} />
  );
}

export function LicenceTable({ isSeller = false, ...table }: Props<LicenceRow>) {
  const say = words();
  const party = isSeller ? "licensee" : "licensor";
  const columns: Column<LicenceRow>[] = [
    productColumn(({ id, contract }) => (contract ? to("deal", contract) : to("object", "grant", id))),
    organisationColumn(say[party], (row) => row[party]),
    {
      title: dealWords().purpose,
      show: ({ terms }) => <Purposes of={terms?.purposes} />,
      csv: ({ terms }) => terms?.purposes?.join(" ") ?? "",
      isMinor: true,
    },
    statusColumn(),
    ...paidUntilColumns(table.rows),
    dayColumn(dealWords().validUntil, ({ terms }) =>
      Number(terms?.to_s) ? Number(terms?.to_s) * 1000 - 1 : undefined,
    ),
  ];
  return <Table {...table} columns={columns} empty={<Empty title={say.noLicences} isSeller={isSeller} />} />;
}
