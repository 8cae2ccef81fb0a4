import { to } from "../address.ts";
import { currencyName } from "../amount.ts";
import type { Who } from "../api_types.ts";
import { Badge } from "../components/Badge.tsx";
import { Facts } from "../components/Facts.tsx";
import { Section } from "../components/Layout.tsx";
import type { Column } from "../components/Table.tsx";
import { Table, type TableProps } from "../components/Table.tsx";
import { UserText } from "../components/UserText.tsx";
import { organisationColumn, titleColumn } from "../ledger/columns.tsx";
import { Organisation, TitleName } from "../ledger/NameLinks.tsx";
import { day, isoDay, lastValid, shortDay } from "../time.ts";
import { OrderButtons } from "./buttons.tsx";
import { words } from "./order_words.ts";
import type { Order } from "./orders.ts";
import { isActive } from "./orders.ts";

interface Props extends Pick<TableProps<Order>, "pageSize" | "file" | "csv"> {
  readonly orders: readonly Order[];
  readonly who: Who | undefined;
  readonly activeOnly?: boolean;
}

export function OrderTable({
  orders,
  who,
  activeOnly,
  file = activeOnly ? "orders" : "regulatory-orders",
  ...rest
}: Props) {
  const say = words();
  const targetId = ({ fields: { freeze } }: Order) =>
    freeze.subject || freeze.data || freeze.organisation || freeze.account?.oid || "";
  const columns: Column<Order>[] = [
    {
      ...titleColumn(say.target, ({ fields }: Order) => fields.freeze.subject),
      show: (order) => <Target of={order} />,
      csv: targetId,
    },
    { ...organisationColumn(say.regulator, ({ fields }: Order) => fields.regulator), isMinor: true },
    {
      title: say.reason,
      show: ({ fields }) => <UserText text={fields.freeze.reason ?? ""} />,
      csv: ({ fields }) => fields.freeze.reason ?? "",
    },
    {
      title: say.issued,
      show: ({ id, fields }) => (
        <a href={to("regulatory-orders", id)}>{shortDay(Number(fields.from_s) * 1000)}</a>
      ),
      csv: ({ fields }) => fields.from,
    },
    {
      title: say.status,
      show: (order) => (
        <div class="row">
          {order.recall && <Badge>{say.kinds.recall}</Badge>}
          <OrderStatus of={order} />
          <OrderButtons order={order} who={who} />
        </div>
      ),
      ...(!activeOnly && {
        csv: (order: Order) => (isActive(order) ? say.inForce : say.lifted(isoDay(liftedMs(order)))),
      }),
    },
  ];
  return (
    <Table
      caption={activeOnly ? say.activeFreezes : say.pages["regulatory-orders"]}
      columns={columns}
      rows={activeOnly ? orders.filter(isActive) : orders}
      empty={activeOnly ? say.noneActive : say.none}
      file={file}
      {...rest}
    />
  );
}

const liftedMs = ({ fields }: Order) => Number(fields.lifted_at_s) * 1000;

export function OrderStatus({ of: order }: { of: Order }) {
  const say = words();
  return isActive(order) ? (
    <Badge tone="frozen">{say.inForce}</Badge>
  ) : (
    <Badge tone="inactive">{say.lifted(shortDay(liftedMs(order)))}</Badge>
  );
}

export function OrderFacts({ of: order }: { of: Order }) {
  const say = words();
  const { regulator, freeze, from_s, lifted_by, lifted_because } = order.fields;
  return (
    <Section>
      <Facts
        rows={[
          [say.target, <Target of={order} />],
          [say.regulator, <Organisation oid={regulator} />],
          [say.reason, <UserText text={freeze.reason ?? ""} />],
          [say.issued, day(Number(from_s) * 1000)],
          [say.liftedBy, lifted_by && <Organisation oid={lifted_by} />],
          [say.liftReason, lifted_because && <UserText text={lifted_because} />],
          [say.erasureDeadline, order.recall && lastValid(order.recall.fields.erase_by_s)],
        ]}
      />
    </Section>
  );
}

function Target({ of: order }: { of: Order }) {
  const say = words();
  const { subject, data, organisation, account, with_products } = order.fields.freeze;
  const owner = organisation || account?.oid;
  return (
    <>
      {subject && <TitleName id={subject} page="case" />}
      {data && <a href={to("case", data)}>{say.allTitles}</a>}
      {owner && <Organisation oid={owner} />}
      <div class="quiet">
        {with_products && say.withProducts}
        {organisation && say.allMoney}
        {account &&
          say.account(currencyName(account.currency ?? ""), <Organisation oid={account.exchange ?? ""} />)}
      </div>
    </>
  );
}
