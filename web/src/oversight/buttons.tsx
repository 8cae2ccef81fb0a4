import { ObjectActions } from "../actions/ObjectActions.tsx";
import type { Action } from "../actions/offers.ts";
import { to } from "../address.ts";
import type { Who } from "../api_types.ts";
import { isRegulator } from "../ledger/access.ts";
import { words } from "./order_words.ts";
import { isActive, type Order } from "./orders.ts";

export const recallAction = (title: string): Action => ({
  kind: "recall",
  label: words().recall,
  style: "danger",
  href: to("freeze", title, "recall"),
});

/** Several orders can apply to one title. */
export function titleOrderActions(title: string, isFrozen: boolean, who: Who | undefined): Action[] {
  if (!isRegulator(who)) return [];
  const label = isFrozen ? words().freezeAgain : words().freeze;
  return [{ kind: "freeze", label, style: "danger", href: to("freeze", title) }, recallAction(title)];
}

export function OrderButtons({ order, who }: { order: Order; who: Who | undefined }) {
  if (!isRegulator(who) || !isActive(order)) return null;
  const { id, recall, fields } = order;
  return (
    <ActiveOrderButtons id={id} isRecall={recall !== undefined} canSeize={!fields.freeze.data} who={who} />
  );
}

interface ActiveOrder {
  readonly id: string;
  readonly isRecall: boolean;
  readonly canSeize: boolean;
}

export function ActiveOrderButtons({ id, isRecall, canSeize, who }: ActiveOrder & { who: Who | undefined }) {
  const say = words();
  return (
    <div class="actions">
      <ObjectActions
        id={id}
        by={who?.oid}
        main={[
          { kind: "unfreeze", label: isRecall ? say.liftRecall : say.lift, href: to("freeze", id) },
          canSeize && { kind: "seize", label: say.seize, href: to("freeze", id, "seize") },
        ]}
      />
    </div>
  );
}
