import { isoDate } from "circula/tables";
import { Download } from "lucide-preact";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { csvRows, Table } from "../../components/Table.tsx";
import { csvText, downloadText, textCell } from "../../download.ts";
import { amountColumn, textColumn } from "../../ledger/columns.tsx";
import { nameOf } from "../../ledger/names.ts";
import { words } from "../../month_end/bank_words.ts";
import { isoMoment } from "../../time.ts";
import { differenceColumns } from "./difference_columns.tsx";
import { monthAddress } from "./load.ts";
import { matchesOf, notesOf, type Outcome, summaryOf, verdictOf } from "./outcome.ts";

const tones = { reconciled: "valid", differs: "down", partial: "warning", needsBalance: "pending" } as const;

interface BalanceRow {
  readonly label: string;
  readonly bank: bigint | undefined;
  readonly ledger: bigint;
}

export function Result({ of }: { of: Outcome }) {
  const say = words();
  const { books, comparison, closingMinor } = of;
  const { period, bank, ledger } = comparison;
  const { differences } = matchesOf(comparison);
  const [verdict, summary, notes] = [verdictOf(of), summaryOf(of), notesOf(of)] as const;
  const columns = differenceColumns(books, of.unmatched);
  const balances: BalanceRow[] = [
    { label: say.openingBalance, bank: bank?.openingMinor, ledger: ledger.openingMinor },
    { label: say.closingBalance, bank: closingMinor, ledger: ledger.closingMinor },
  ];
  const amount = (title: string, get: (row: BalanceRow) => bigint | undefined) =>
    amountColumn(title, get, books.currency);
  const balanceColumns = [
    textColumn<BalanceRow>(say.roles.balance, (row) => row.label),
    amount(say.bank, (row) => row.bank),
    amount(say.ledger, (row) => row.ledger),
    amount(say.balanceDifference, (row) => (row.bank === undefined ? undefined : row.bank - row.ledger)),
  ];
  const month = isoDate(period.last).slice(0, 7);
  const download = async () => {
    const rows = [
      [say.result, say.verdicts[verdict]],
      [say.exchange, textCell(books.exchange)],
      [say.exchangeName, (await nameOf(`org/${books.exchange}`)) ?? ""],
      [say.statement, of.fileName],
      [say.ledgerTime, isoMoment(books.nowMs)],
      ...[...summary, ...notes].map((text) => [say.notes, text]),
      [],
      ...csvRows(balanceColumns, balances),
      [],
      ...csvRows(columns, differences),
    ];
    downloadText(`reconciliation-${month}.csv`, "text/csv", csvText(rows));
  };
  const earlier = monthAddress(books, {}, isoDate(period.first - 1).slice(0, 7));
  const actions = [
    comparison.openingDiffers && <Button href={earlier}>{say.openPrevious}</Button>,
    <Button kind="primary" icon={Download} onClick={download}>
      {say.download}
    </Button>,
  ];
  return (
    <>
      <Banner tone={tones[verdict]} actions={actions}>
        <h2 class="banner-title">{say.verdicts[verdict]}</h2>
        {summary.map((text) => (
          <p>{text}</p>
        ))}
      </Banner>
      {differences.length > 0 && (
        <Table caption={say.toResolve} columns={columns} rows={differences} file={`differences-${month}`} />
      )}
      <Table caption={say.balances} columns={balanceColumns} rows={balances} />
      {notes.length > 0 && (
        <Section title={say.notes}>
          <ul>
            {notes.map((text) => (
              <li>{text}</li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}
