import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Grid } from "../../components/Layout.tsx";
import { usePaged } from "../../components/Pager.tsx";
import { Table } from "../../components/Table.tsx";
import { amountColumn, textColumn } from "../../ledger/columns.tsx";
import { sumOf } from "../../ledger/income/lines.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { wordFor } from "../../ledger/words.ts";
import { words as accountWords } from "../../statements/account_words.ts";
import { words } from "../../statements/words.ts";
import type { PeriodAccounts } from "./accounts.ts";
import type { Statement } from "./load.ts";
import { PayoutTable } from "./PayoutTable.tsx";

/** Each account from its opening to its closing balance, and the period's payouts. */
export function Accounts({ of, statement }: { of: PeriodAccounts; statement: Statement }) {
  const { items, pager } = usePaged(of.accounts, 6);
  if (items.length === 0) return <EmptyState title={words().noAccounts}>{words().accountsHint}</EmptyState>;
  return (
    <>
      <p class="quiet">{words().accountsHint}</p>
      <Grid>
        {items.map((account) => (
          <Summary account={account} {...statement} />
        ))}
      </Grid>
      {pager}
      <PayoutTable {...of} currency={statement.currency} />
    </>
  );
}

function Summary({
  account,
  oid,
  currency,
  period,
}: Statement & { account: PeriodAccounts["accounts"][number] }) {
  const say = accountWords();
  const { kind, exchange, openingMinor, closingMinor, moves } = account;
  const totals = [...new Set(moves.map(({ cause }) => cause))].map((cause) => ({
    label: wordFor(say.causes, cause),
    minor: sumOf(moves.filter((move) => move.cause === cause)),
  }));
  return (
    <Table<(typeof totals)[number]>
      caption={[<div class="quiet">{say.kinds[kind]}</div>, <Organisation oid={exchange} />]}
      actions={<Button href={to("account", kind, oid, exchange, currency, period)}>{say.movements}</Button>}
      columns={[
        textColumn(say.type, (row) => row.label),
        amountColumn(say.amount, (row) => row.minor, currency),
      ]}
      rows={[{ label: say.openingBalance, minor: openingMinor }, ...totals]}
      total={[say.closingBalance, figure(closingMinor, currency)]}
      file={`account-${kind}-${exchange}`}
    />
  );
}
