import { Snowflake } from "lucide-preact";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { Status, Who } from "../../api_types.ts";
import { Button } from "../../components/Button.tsx";
import { isRegulator } from "../../ledger/access.ts";
import { useLoaded } from "../../loaded.ts";
import type { Order } from "./orders.ts";
import { isActive } from "./orders.ts";
import { words } from "./words.ts";

interface FreezeProps {
  readonly title: string;
  /** Several orders can apply to one title. */
  readonly activeOrders: readonly string[];
  readonly who: Who | undefined;
}

export function TitleOrderButtons({ title, activeOrders, who }: FreezeProps) {
  if (!isRegulator(who)) return null;
  return (
    <>
      <Button kind="danger" icon={Snowflake} href={to("freeze", title)}>
        {activeOrders.length > 0 ? words().freezeAgain : words().freeze}
      </Button>
      <RecallButton title={title} />
    </>
  );
}

export function RecallButton({ title }: { title?: string }) {
  return (
    useHasRecalls() && (
      <Button kind="danger" href={title ? to("freeze", title, "recall") : to("new", "recall")}>
        {words().recall}
      </Button>
    )
  );
}

export function OrderButtons({ order, who }: { order: Order; who: Who | undefined }) {
  if (!isRegulator(who) || !isActive(order)) return null;
  return (
    <div class="actions">
      <Button href={to("freeze", order.id)}>{order.recall ? words().liftRecall : words().lift}</Button>
      {!order.fields.freeze.data && <SeizeButton order={order.id} />}
    </div>
  );
}

function SeizeButton({ order }: { order: string }) {
  return useHasRecalls() && <Button href={to("freeze", order, "seize")}>{words().seize}</Button>;
}

let pending: Promise<Status> | undefined;

/** Recalls and seizures require rules 3. The buttons of a table share one request. */
function useHasRecalls(): boolean {
  const { value } = useLoaded(() => {
    pending ??= ask<Status>("/v1/status").finally(() => {
      pending = undefined;
    });
    return pending;
  }, []);
  return (value?.rules?.in_force ?? 0) >= 3;
}
