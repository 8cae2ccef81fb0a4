// Links to the dialogs, which load only when they open. Each is empty unless the node's standing allows its action.
import type { Shape } from "circula";
import { to } from "../address.ts";
import { Button } from "../components/Button.tsx";
import { words } from "../deals/words.ts";

/** A contract at an exchange, and its `deal`. */
interface Standing {
  readonly id: string;
  readonly deal?: Shape<"Deal"> | undefined;
}

const has = ({ deal }: Standing, ...standings: string[]) =>
  deal?.milestones.some(({ standing }) => standings.includes(standing));

const isRefundable = ({ deal }: Standing) => deal?.milestones.some(({ refundable }) => refundable);

/** Ends all these contracts with one signature. */
export function CancelButton({ of }: { of: readonly Standing[] }) {
  const [first, ...others] = of.filter((one) => has(one, "signed", "funded")).map(({ id }) => id);
  const query = others.length > 0 ? [{ with: others.join() }] : [];
  return first ? <Button href={to("deal", first, "cancel", ...query)}>{words().cancelDeal}</Button> : null;
}

export function RefundButton({ of, isSeller }: { of: Standing; isSeller?: boolean }) {
  const say = words();
  return isRefundable(of) || (isSeller && has(of, "funded") && of.deal?.net_minor !== "0") ? (
    <Button href={to("deal", of.id, "refund")}>{isSeller ? say.refund : say.requestRefund}</Button>
  ) : null;
}
