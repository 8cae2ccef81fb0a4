import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn, dateColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { statusColumn } from "../../ledger/Status.tsx";
import { words } from "../../statements/words.ts";
import type { Payout, PeriodAccounts } from "./accounts.ts";

/** The amount is proven. The other fields are reported by the node, and absent if its list was truncated. */
type Row = Partial<Payout> & { readonly exchange: string; readonly minor: bigint };

export function PayoutTable({ accounts, payouts, currency }: PeriodAccounts & { currency: string }) {
  const say = words();
  const rows = accounts.flatMap(({ exchange, moves }) =>
    moves
      .filter(({ cause }) => cause === "payout")
      .map(({ reference, amountMinor }) => ({ ...payouts.get(reference), exchange, minor: -amountMinor })),
  );
  if (rows.length === 0) return null;
  const bank = ({ paid_to }: Row) => `${paid_to?.bank_name ?? ""} ${paid_to?.last_four ?? ""}`.trim();
  const columns: Column<Row>[] = [
    dateColumn(say.requested, ({ fields }) => fields && Number(fields.ordered_at_s) * 1000),
    { title: say.exchange, show: (row) => <Organisation oid={row.exchange} /> },
    {
      title: say.bankAccount,
      show: (row) => (bank(row) ? <UserText text={bank(row)} /> : say.unregistered),
      csv: bank,
    },
    statusColumn(({ fields }) => fields?.status),
    amountColumn(say.amount, (row) => row.minor, currency),
  ];
  return <Table caption={say.payouts} columns={columns} rows={rows} file="payouts" />;
}
