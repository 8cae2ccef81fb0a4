import type { Shape } from "circula";
import { currencyName } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Badge } from "../../components/Badge.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { homeExchange } from "../../forms/lookup.ts";
import { ownAccounts } from "../../funds/load.ts";
import { organisationColumn } from "../../ledger/columns.tsx";
import { subjectFields } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { moment } from "../../time.ts";
import { words } from "./words.ts";

type Row = Shape<"PayoutAccount"> & { readonly exchange: string; readonly currency: string };

/** Looks at the payee's home exchange, and wherever it has had a balance. */
async function load(payee: string, signal: AbortSignal): Promise<Row[]> {
  const [balances, home] = await Promise.all([ownAccounts(payee, signal), homeExchange(payee)]);
  const venues = new Map(
    balances.map(({ exchange, currency }) => [`${exchange}/${currency}`, { exchange, currency }]),
  );
  if (home) venues.set(`${home}/CNY`, { exchange: home, currency: "CNY" });
  const lists = await Promise.all(
    Array.from(venues, async ([key, venue]) => {
      const state = await subjectFields<Shape<"PayoutAccountsState">>(
        `payout_accounts/${payee}@${key}`,
        signal,
      );
      return state?.accounts?.map((account) => ({ ...account, ...venue })) ?? [];
    }),
  );
  return lists.flat().filter(({ status }) => status !== "withdrawn");
}

export default function BankAccounts({ payee, nowMs }: { payee: string; nowMs: number }) {
  const say = words();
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
    {
      title: say.bankAccount,
      show: ({ bank_name, last_four }) => <UserText text={`${bank_name} ${last_four}`} />,
    },
    organisationColumn(say.exchange, ({ exchange }) => exchange),
    { title: say.currency, show: ({ currency }) => currencyName(currency) },
    { title: say.status, show: stage },
  ];
  return (
    <Answer of={useLoaded((signal) => load(payee, signal), [payee])} isPart>
      {(rows) => rows.length > 0 && <Table caption={say.bankAccounts} columns={columns} rows={rows} />}
    </Answer>
  );
}
