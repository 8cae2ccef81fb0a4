import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { useLoaded } from "../../loaded.ts";
import { membersOnly } from "../../members_only.tsx";
import { loadOrders } from "./load.ts";
import { Sides } from "./Sides.tsx";
import { OrderTable } from "./tables.tsx";
import { words } from "./words.ts";

export default membersOnly(function Orders({ who, ...address }) {
  const loaded = useLoaded((signal) => loadOrders(who.oid, signal), [who.oid]);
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
      <Answer of={loaded} isPart>
        {(lists) => (
          <Sides address={address} lists={lists}>
            {(side) => (
              <OrderTable
                key={side}
                caption={say.sides[side]}
                rows={lists[side]}
                isSeller={side === "sales"}
                reader={who.oid}
                file={side}
              />
            )}
          </Sides>
        )}
      </Answer>
    </>
  );
});
