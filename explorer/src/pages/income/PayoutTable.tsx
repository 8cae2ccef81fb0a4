import { plainAmount } from "circula";
import { figure } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { wordFor } from "../../ledger/words.ts";
import type { ProvenAccount } from "../../proof/account.ts";
import { shortDay } from "../../time.ts";
import type { Payout } from "./accounts.ts";
import { words } from "./words.ts";

interface Props {
  readonly account: ProvenAccount;
  /** By their ids in hex. */
  readonly payouts: ReadonlyMap<string, Payout>;
  readonly currency: string;
  /** Of the page with each movement of the account. */
  readonly address: string;
}

interface Row {
  readonly amountMinor: bigint;
  /** What the node says of it; absent where it lists newer ones alone. */
  readonly payout: Payout | undefined;
}

/** Each payout that left the account in the period, with what has become of it. */
export function PayoutTable({ account, payouts, currency, address }: Props) {
  const say = words();
  const rows = account.moves.flatMap(({ cause, reference, amountMinor }) =>
    cause === "payout" ? [{ amountMinor: -amountMinor, payout: payouts.get(reference) }] : [],
  );
  if (rows.length === 0) return null;
  const orderedMs = ({ payout }: Row) => payout && BigInt(payout.fields.ordered_at_s) * 1000n;
  const state = ({ payout }: Row) => wordFor(say.payoutStates, payout?.fields.status);
  const columns: Column<Row>[] = [
    {
      title: say.ordered,
      show: (row) => shortDay(orderedMs(row) ?? "—"),
      csv: ({ payout }) => payout?.fields.ordered_at ?? "",
    },
    {
      title: say.paidTo,
      show: ({ payout }) =>
        payout?.paid_to?.bank_name ? <UserText text={accountName(payout)} most={80} /> : say.unregistered,
      csv: ({ payout }) => (payout ? accountName(payout) : ""),
    },
    { title: say.payoutState, show: state, csv: state },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ amountMinor }) => <a href={address}>{figure(amountMinor, currency)}</a>,
      csv: ({ amountMinor }) => plainAmount(amountMinor, currency),
    },
  ];
  return <Table caption={say.payouts} columns={columns} rows={rows} file="payouts" />;
}

/** "ICBC 4711" */
function accountName({ paid_to: { bank_name = "", last_four = "" } = { status: "not registered" } }: Payout) {
  return `${bank_name} ${last_four}`.trim();
}
