import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { type MemberAccount, ownAccounts } from "../../funds/load.ts";
import { amountColumn, organisationColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { loadPayoutContext, loadVenues, type PayeeAccount } from "./load.ts";
import { Obstacles } from "./Obstacles.tsx";
import { PayoutForm } from "./PayoutForm.tsx";
import { words } from "./words.ts";

/** "#/payout/EXCHANGE/CURRENCY" requests a payout from that account, and "#/payout" finds the account first. */
function Payout({ path: [exchange, currency = "CNY"], who }: MemberPageProps) {
  const say = words();
  return (
    <>
      <PageHeader context={<a href={to("payouts")}>{say.payouts}</a>} title={say.requestPayout} />
      {exchange ? (
        <Request payee={who.oid} exchange={exchange} currency={currency} />
      ) : (
        <AccountChoice payee={who.oid} />
      )}
    </>
  );
}

function AccountChoice({ payee }: { payee: string }) {
  const say = words();
  const load = async (signal: AbortSignal) => {
    const funded = (await ownAccounts(payee, signal)).filter(
      ({ kind, fields }) => kind === "avail" && BigInt(fields.balance_minor) > 0n,
    );
    return { funded, first: funded[0] ?? (await loadVenues(payee, signal))[0] };
  };
  const choice = ({ funded, first }: Awaited<ReturnType<typeof load>>) => {
    if (!first) return <Unavailable title={say.noBalance} />;
    if (funded.length < 2)
      return <Request payee={payee} exchange={first.exchange} currency={first.currency} />;
    return (
      <Table<MemberAccount>
        caption={say.chooseBalance}
        rows={funded}
        columns={[
          organisationColumn(say.exchange, ({ exchange }) => exchange),
          amountColumn(
            say.available,
            ({ fields }) => fields.balance_minor,
            ({ currency }) => currency,
          ),
          {
            title: say.action,
            show: ({ exchange, currency }) => (
              <Button href={to("payout", exchange, currency)}>{say.choose}</Button>
            ),
          },
        ]}
      />
    );
  };
  return (
    <Answer of={useLoaded(load, [payee])} isPart>
      {choice}
    </Answer>
  );
}

function Request(account: PayeeAccount) {
  const say = words();
  return (
    <Answer of={useLoaded((signal) => loadPayoutContext(account, signal), [account.payee])} isPart>
      {(context) => {
        if (context === "no exchange")
          return <Unavailable title={say.noExchange} detail={account.exchange} />;
        const isPossible = context.availableMinor > 0n && context.usable.length > 0 && !context.refusal;
        const View = isPossible ? PayoutForm : Obstacles;
        return <View from={account} context={context} />;
      }}
    </Answer>
  );
}

function Unavailable({ title, detail }: { title: string; detail?: string }) {
  return (
    <EmptyState title={title} action={<Button href={to("balance")}>{words().viewBalance}</Button>}>
      {detail && <UserText text={detail} />}
    </EmptyState>
  );
}

export default membersOnly(Payout);
