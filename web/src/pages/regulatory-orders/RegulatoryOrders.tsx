import { ObjectActions } from "../../actions/ObjectActions.tsx";
import type { PageProps } from "../../address.ts";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Tabs } from "../../components/Tabs.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { useLoaded } from "../../loaded.ts";
import { OrderTable } from "../../oversight/OrderTable.tsx";
import { words } from "../../oversight/order_words.ts";
import { loadOrders } from "../../oversight/orders.ts";
import { OrderPage } from "./OrderPage.tsx";

export default function RegulatoryOrders(props: PageProps) {
  const [id] = props.path;
  return id ? <OrderPage id={id} who={props.who} /> : <OrderList {...props} />;
}

function OrderList({ query, who }: PageProps) {
  const tab = query.get("show") === "all" ? "all" : "inForce";
  const orders = useLoaded(loadOrders, []);
  const say = words();
  const address = (show: string) => to("regulatory-orders", ...(show === "all" ? [{ show }] : []));
  return (
    <>
      <PageHeader
        title={say.pages["regulatory-orders"]}
        actions={
          isRegulator(who) && (
            <ObjectActions
              by={who?.oid}
              main={[
                { kind: "recall", label: say.recall, style: "danger" },
                { kind: "freeze", label: say.newOrder, style: "primary" },
              ]}
            />
          )
        }
      >
        {say.summary}
      </PageHeader>
      <Tabs label={say.status} of={["inForce", "all"]} current={tab} titles={say} href={address} />
      <Answer of={orders} isPart>
        {(all) => <OrderTable orders={all} who={who} activeOnly={tab === "inForce"} />}
      </Answer>
    </>
  );
}
