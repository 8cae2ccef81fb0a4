import { useRef, useState } from "preact/hooks";
import { money } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import type { AccountAt } from "./address.ts";
import { type AwaitedFunds, forgetAwaited } from "./awaited.ts";
import { useAvailable } from "./load.ts";
import { words } from "./words.ts";

/** Reports the money that arrives while the page is open. */
export function TransferStatus({ oid, at }: { oid: string; at: AccountAt }) {
  const say = words();
  const balance = useAvailable(oid, at).value;
  const before = useRef(balance);
  before.current ??= balance;
  if (balance === undefined || before.current === undefined) return null;
  const hasArrived = balance > before.current;
  return (
    <Banner
      tone={hasArrived ? "valid" : "pending"}
      title={hasArrived ? say.received(money(balance - before.current, at.currency)) : say.notReceived}
    >
      {say.balanceNow(money(balance, at.currency))}
    </Banner>
  );
}

/** For a home page: the purchase that lacked money. */
export function AwaitedPurchase({ oid, of }: { oid: string; of: AwaitedFunds }) {
  const say = words();
  const balance = useAvailable(oid, of).value;
  const [isDismissed, setDismissed] = useState(false);
  if (balance === undefined || isDismissed) return null;
  const missing = BigInt(of.requiredMinor) - balance;
  const dismiss = () => {
    forgetAwaited(oid);
    setDismissed(true);
  };
  return (
    <Banner
      tone={missing > 0n ? "pending" : "valid"}
      title={missing > 0n ? say.stillMissing(money(missing, of.currency)) : say.arrived}
      actions={[
        <Button href={of.next}>{say.continuePurchase}</Button>,
        <Button onClick={dismiss}>{say.dismiss}</Button>,
      ]}
    />
  );
}
