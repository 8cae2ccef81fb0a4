import type { ComponentChildren } from "preact";
import { to } from "../address.ts";
import { Answer } from "../components/Answer.tsx";
import { Button } from "../components/Button.tsx";
import { useLoaded } from "../loaded.ts";
import { words } from "./list_words.ts";
import { loadOpenOrders } from "./lists.ts";
import { OrderTable } from "./tables.tsx";

const recentRows = 3;

/** For a seller's home page: its newest deals in progress on each side, or else `children`. */
export default function RecentDeals({ oid, children }: { oid: string; children: ComponentChildren }) {
  const say = words();
  const loaded = useLoaded((signal) => loadOpenOrders(oid, signal), [oid]);
  return (
    <Answer of={loaded} isPart>
      {(lists) => {
        const sides = (["sales", "purchases"] as const).filter((side) => lists[side].length > 0);
        if (sides.length === 0) return children;
        return sides.map((side) => (
          <OrderTable
            key={side}
            caption={say.inProgressOf[side]}
            rows={lists[side].slice(0, recentRows)}
            isSeller={side === "sales"}
            reader={oid}
            actions={<Button href={to("orders", { tab: side })}>{say.allOrders}</Button>}
          />
        ));
      }}
    </Answer>
  );
}
