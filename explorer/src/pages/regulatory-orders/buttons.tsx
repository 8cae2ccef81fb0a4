import { Snowflake } from "lucide-preact";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { isRegulator } from "../../ledger/access.ts";
import type { Order } from "./orders.ts";
import { isActive } from "./orders.ts";
import { words } from "./words.ts";

interface FreezeProps {
  readonly title: string;
  /** Several orders can apply to one title. */
  readonly activeOrders: readonly string[];
  readonly who: Who | undefined;
}

export function FreezeButton({ title, activeOrders, who }: FreezeProps) {
  if (!isRegulator(who)) return null;
  return (
    <Button kind="danger" icon={Snowflake} href={to("freeze", title)}>
      {activeOrders.length > 0 ? words().freezeAgain : words().freeze}
    </Button>
  );
}

export function LiftButton({ order, who }: { order: Order; who: Who | undefined }) {
  if (!isRegulator(who) || !isActive(order)) return null;
  return <Button href={to("freeze", order.id)}>{words().lift}</Button>;
}
