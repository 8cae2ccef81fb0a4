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
import { loadPayoutContext, type PayeeAccount } from "./load.ts";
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
  const choice = (accounts: readonly MemberAccount[]) => {
    const funded = accounts.filter(
      ({ kind, fields }) => kind === "avail" && BigInt(fields.balance_minor) > 0n,
    );
    const [first] = funded;
    if (!first) return <Unavailable title={say.noBalance} />;
    if (funded.length === 1)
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
    <Answer of={useLoaded((signal) => ownAccounts(payee, signal), [payee])} isPart>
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
        return context.availableMinor > 0n ? (
          <PayoutForm from={account} context={context} />
        ) : (
          <Unavailable title={say.noBalance} />
        );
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
