import { Snowflake } from "lucide-preact";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { isRegulator } from "../../ledger/access.ts";
import type { Order } from "./orders.ts";
import { isActive } from "./orders.ts";
import { words } from "./words.ts";

export function FreezeButton({ title, who }: { title: string; who: Who | undefined }) {
  if (!isRegulator(who)) return null;
  return (
    <Button kind="danger" icon={Snowflake} href={to("freeze", title)}>
      {words().freeze}
    </Button>
  );
}

export function LiftButton({ order, who }: { order: Order; who: Who | undefined }) {
  if (!isRegulator(who) || !isActive(order)) return null;
  return <Button href={to("freeze", order.id)}>{words().lift}</Button>;
}
