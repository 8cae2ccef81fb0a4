import { plainAmount } from "circula/internal";
import { to } from "../address.ts";
import { money } from "../amount.ts";
import { Button } from "../components/Button.tsx";
import { LoadedTable } from "../components/Table.tsx";
import { clearingPartners } from "../ledger/clearing.ts";
import { amountColumn, organisationColumn } from "../ledger/columns.tsx";
import { useLoaded } from "../loaded.ts";
import type { AccountAt } from "./address.ts";
import { type MemberAccount, ownAccounts } from "./load.ts";
import { words } from "./words.ts";

async function loadSources(oid: string, { exchange, currency }: AccountAt, signal: AbortSignal) {
  const [partners, accounts] = await Promise.all([
    clearingPartners(exchange, currency, signal),
    ownAccounts(oid, signal),
  ]);
  return accounts.filter(
    (one) =>
      one.kind === "avail" &&
      one.currency === currency &&
      partners.includes(one.exchange) &&
      one.fields.balance_minor !== "0",
  );
}

/** Offers to cover a shortfall with the member's money at other exchanges. */
export function MoveFunds({ oid, at, missing }: { oid: string; at: AccountAt; missing: bigint }) {
  const say = words();
  const { exchange, currency } = at;
  const loaded = useLoaded((signal) => loadSources(oid, at, signal), [exchange, currency]);
  const button = (source: MemberAccount) => {
    const balance = BigInt(source.fields.balance_minor);
    const amount = balance < missing ? balance : missing;
    const form = to("new", "clearing move", {
      "move.from": source.exchange,
      "move.to": exchange,
      "move.currency": currency,
      "move.amount_minor": plainAmount(amount, currency),
    });
    return <Button href={form}>{say.moveAmount(money(amount, currency))}</Button>;
  };
  return (
    <LoadedTable<MemberAccount>
      of={loaded}
      isOptional
      caption={say.byMove}
      columns={[
        organisationColumn(say.exchange, (row) => row.exchange),
        amountColumn(say.parts.avail, ({ fields }) => fields.balance_minor, currency),
        { title: say.moveFunds, show: button },
      ]}
    />
  );
}
