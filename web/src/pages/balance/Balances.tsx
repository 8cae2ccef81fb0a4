import { to } from "../../address.ts";
import { EmptyState } from "../../components/EmptyState.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { type Funds, type Part, parts } from "../../funds/load.ts";
import { words } from "../../funds/words.ts";
import { amountColumn, linkedColumn, organisationColumn } from "../../ledger/columns.tsx";

interface Props {
  readonly oid: string;
  readonly funds: readonly Funds[];
  readonly file?: string;
}

export const usualParts: readonly Part[] = ["avail", "held", "transit"];

export function FundsTable({ oid, funds, ...table }: Props) {
  const say = words();
  const detailsOf = (part: Part, row: Funds) => {
    // A member that has only debts or suspended funds may have no available account.
    const hasAccount = part === "avail" && row.susp + row.claw + row.due === 0n;
    if (row[part] === 0n && !hasAccount) return undefined;
    if (part === "held") return to("orders", { held: row.exchange, currency: row.currency });
    return part === "transit" ? to("payouts") : to("account", part, oid, row.exchange, row.currency);
  };
  const column = (part: Part): Column<Funds> =>
    linkedColumn(
      amountColumn(say.parts[part], (row) => row[part]),
      (row) => detailsOf(part, row),
    );
  const shown = parts.filter((part) => usualParts.includes(part) || funds.some((row) => row[part] > 0n));
  return (
    <Table<Funds>
      {...table}
      caption={say.byExchange}
      rows={funds}
      columns={[organisationColumn(say.exchange, (row) => row.exchange), ...shown.map(column)]}
      empty={<EmptyState title={say.empty}>{say.emptyHint}</EmptyState>}
    />
  );
}
