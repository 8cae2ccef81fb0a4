import type { Shape } from "circula";
import { useState } from "preact/hooks";
import { to } from "../../address.ts";
import { currencyName } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { Button } from "../../components/Button.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { DraftToSign } from "../../draft/DraftToSign.tsx";
import type { AccountAt } from "../../funds/address.ts";
import { accountName, accountsKey, type BankAccount } from "../../funds/bank_details.ts";
import { organisationColumn } from "../../ledger/columns.tsx";
import { subjectFields } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { loadVenues } from "./load.ts";
import { words } from "./words.ts";

type Row = BankAccount & AccountAt;

async function load(payee: string, signal: AbortSignal): Promise<Row[]> {
  const lists = await Promise.all(
    (await loadVenues(payee, signal)).map(async (venue) => {
      const state = await subjectFields<Shape<"PayoutAccountsState">>(accountsKey(payee, venue), signal);
      return state?.accounts?.map((account) => ({ ...account, ...venue })) ?? [];
    }),
  );
  return lists.flat().filter(({ status }) => status !== "withdrawn");
}

export default function BankAccounts({ payee, nowMs }: { payee: string; nowMs: number }) {
  const say = words();
  const [removed, setRemoved] = useState<Row>();
  const loaded = useLoaded((signal) => load(payee, signal), [payee, removed]);
  if (removed) {
    const { exchange, currency, account = {} } = removed;
    const close = () => setRemoved(undefined);
    return (
      <DraftToSign
        by={payee}
        records={[{ body: "PayoutRequest", fields: { withdraw: { payee, exchange, currency, account } } }]}
        entered={[[[say.bankAccount, accountName(removed)]]]}
        onBack={close}
        onward={<Button onClick={close}>{say.continue}</Button>}
      />
    );
  }
  const stage = ({ status, counts_from_s }: Row) => {
    if (status !== "confirmed") return <Badge tone="pending">{say.unconfirmed}</Badge>;
    const fromMs = Number(counts_from_s) * 1000;
    return fromMs > nowMs ? (
      <Badge tone="pending">{say.usableFrom(moment(fromMs))}</Badge>
    ) : (
      <Badge tone="valid">{say.usable}</Badge>
    );
  };
  const columns: Column<Row>[] = [
    { title: say.bankAccount, show: (row) => <UserText text={accountName(row)} /> },
    organisationColumn(say.exchange, ({ exchange }) => exchange),
    { title: say.currency, show: ({ currency }) => currencyName(currency) },
    { title: say.status, show: stage },
    {
      title: say.action,
      show: (row) => (
        <Button kind="link" onClick={() => setRemoved(row)}>
          {say.remove}
        </Button>
      ),
    },
  ];
  return (
    <Answer of={loaded} isPart>
      {(rows) => (
        <Table
          caption={say.bankAccounts}
          columns={columns}
          rows={rows}
          empty={say.noAccount}
          actions={<Button href={to("bank-account")}>{say.register}</Button>}
        />
      )}
    </Answer>
  );
}
