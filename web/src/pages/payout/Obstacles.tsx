import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Cause } from "../../components/errors/Cause.tsx";
import { UserText } from "../../components/UserText.tsx";
import { accountName } from "../../funds/bank_details.ts";
import { moment } from "../../time.ts";
import type { PayeeAccount, PayoutContext } from "./load.ts";
import { words } from "./words.ts";

/** Everything that prevents a payout now, so that the member can remove the obstacles in parallel. */
export function Obstacles({ from, context }: { from: PayeeAccount; context: PayoutContext }) {
  const say = words();
  const { availableMinor, registered, usable, refusal } = context;
  const waiting = usable.length > 0 ? [] : (registered?.filter(({ status }) => status !== "withdrawn") ?? []);
  const balance = <Button href={to("balance")}>{say.viewBalance}</Button>;
  const known = refusal?.code === "E_FROZEN" ? say.isFrozen : refusal?.code === "E_CLAWBACK" && say.inDebt;
  const [title, address] = registered
    ? [say.register, to("bank-account", from.exchange, from.currency)]
    : [say.requestPayout, to("new", "payout order")];
  return (
    <>
      {refusal && (
        <Banner tone="warning" title={say.refused} actions={balance}>
          {known || <Cause of={refusal} />}
        </Banner>
      )}
      {availableMinor === 0n && <Banner tone="info" title={say.noBalance} actions={!refusal && balance} />}
      {waiting.map((account) => (
        <Banner tone="pending" title={<UserText text={accountName(account)} />}>
          {account.status === "confirmed"
            ? say.cooling(moment(Number(account.counts_from_s) * 1000))
            : say.awaitsBank}
        </Banner>
      ))}
      {usable.length + waiting.length === 0 && (
        <Banner
          tone="info"
          title={say.noAccount}
          actions={
            <Button kind="primary" href={address}>
              {title}
            </Button>
          }
        >
          {registered ? (registered.length > 0 ? say.allWithdrawn : say.registerWhy) : say.oldRules}
        </Banner>
      )}
    </>
  );
}
