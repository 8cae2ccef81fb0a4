import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { words } from "../../deals/list_words.ts";
import { dealKinds, loadHeldOrders, loadPending, orderSides } from "../../deals/lists.ts";
import { isInProgress } from "../../deals/status.tsx";
import { OrderTable } from "../../deals/tables.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { relatedPath } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { Sides } from "./Sides.tsx";

export default membersOnly((props) =>
  props.query.has("held") ? <HeldOrders {...props} /> : <Orders {...props} />,
);

function HeldOrders({ who, query }: MemberPageProps) {
  const at = { exchange: query.get("held") ?? "", currency: query.get("currency") ?? "" };
  const loaded = useLoaded((signal) => loadHeldOrders(who.oid, at, signal), [at.exchange, at.currency]);
  const say = words();
  return (
    <>
      <PageHeader title={say.heldOrders} actions={<Button href={to("orders")}>{say.allOrders}</Button>}>
        <Organisation oid={at.exchange} />
      </PageHeader>
      <Answer of={loaded} isPart>
        {(orders) => (
          <OrderTable {...orders} caption={say.sides.purchases} reader={who.oid} file="funded-orders" />
        )}
      </Answer>
    </>
  );
}

function Orders({ who, ...address }: MemberPageProps) {
  const pending = useLoaded((signal) => loadPending(who.oid, signal), [who.oid]);
  const say = words();
  return (
    <>
      <PageHeader
        title={say.orders}
        actions={
          <Button kind="primary" href={to("catalogue")}>
            {say.browse}
          </Button>
        }
      />
      <Sides
        address={address}
        path={relatedPath(`org/${who.oid}`, dealKinds)}
        context={pending}
        split={orderSides}
        current={[say.onlyInProgress, ({ status }) => isInProgress(status)]}
      >
        {(side, table) => (
          <OrderTable
            key={side}
            {...table}
            caption={say.sides[side]}
            isSeller={side === "sales"}
            reader={who.oid}
            file={side}
          />
        )}
      </Sides>
    </>
  );
}
