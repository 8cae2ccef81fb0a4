import { Download } from "lucide-preact";
import { to } from "../../address.ts";
import { figure, sum } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { downloadText } from "../../download.ts";
import { ownAccounts } from "../../funds/load.ts";
import { amountColumn, asLink, dayColumn, textColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { ProofsNote } from "../../proof/AllProofs.tsx";
import { words } from "../../statements/account_words.ts";
import { PeriodPicker } from "../../statements/PeriodPicker.tsx";
import { isPeriod, monthAfter, monthOf } from "../../statements/periods.ts";
import { words as incomeWords } from "../../statements/words.ts";
import {
  balances,
  type Line,
  label,
  loadPurchases,
  movements,
  nameIn,
  numberOf,
  purchasesCsv,
  type Report,
} from "./purchases.ts";

/** "#/account/purchases/2026-05?exchange=OID&currency=CNY", by default for last month and the most recently used account. */
export default membersOnly(({ who, path, query }) => {
  const say = words();
  const loaded = useLoaded(
    async (signal) => {
      const [nowMs, own] = await Promise.all([ledgerTime(signal), ownAccounts(who.oid, signal)]);
      const accounts = own.filter(({ kind }) => kind === "avail");
      const exchange = query.get("exchange") ?? accounts[0]?.exchange;
      const currency = query.get("currency") ?? accounts[0]?.currency ?? "CNY";
      if (!exchange) return null;
      const load = async (period: string) => ({
        period,
        ...(await loadPurchases({ org: who.oid, exchange, currency }, period, signal)),
      });
      const chosen = path.find(isPeriod);
      const found = await load(chosen ?? monthAfter(monthOf(nowMs), -1));
      const shown = !chosen && found.report?.lines.length === 0 ? await load(monthOf(nowMs)) : found;
      return { ...shown, nowMs, accounts, at: { exchange, currency } };
    },
    [String(query)],
  );
  return (
    <Answer of={loaded}>
      {(found) => {
        if (!found) return [<PageHeader title={say.purchases} />, <EmptyState title={say.empty} />];
        const { report, proof, period, nowMs, accounts, at } = found;
        const save = (of: Report) =>
          downloadText(`purchases-${period}-${at.currency}.csv`, "text/csv", purchasesCsv(of));
        const others = accounts.filter(
          ({ exchange, currency }) => exchange !== at.exchange || currency !== at.currency,
        );
        return (
          <>
            <PageHeader
              title={say.purchases}
              proof={<ProofsNote found={[proof]} wanted={1} covers={label("scope")} />}
              actions={[
                <PeriodPicker
                  period={period}
                  nowMs={nowMs}
                  href={(other) => to("account", "purchases", other, at)}
                />,
                report && (
                  <Button kind="primary" icon={Download} onClick={() => save(report)}>
                    {say.downloadCsv}
                  </Button>
                ),
              ]}
            />
            {others.map(({ exchange, currency }) => (
              <p>
                <a href={to("account", "purchases", period, { exchange, currency })}>
                  {say.otherAccount(currency)}
                </a>
                {" · "}
                <Organisation oid={exchange} /> <small class="quiet">{say.unverified}</small>
              </p>
            ))}
            {report ? (
              <Tables of={report} />
            ) : (
              <EmptyState title={incomeWords().hidden}>{incomeWords().invalidProof}</EmptyState>
            )}
          </>
        );
      }}
    </Answer>
  );
});

function Tables({ of: report }: { of: Report }) {
  const say = words();
  const { currency } = report;
  type Total = ReturnType<typeof movements>[number];
  const totals = [
    textColumn<Total>(say.type, ([name]) => label(name)),
    amountColumn<Total>(say.amount, ([, minor]) => minor, currency),
  ];
  const unverified = (caption: string) => [caption, " ", <small class="quiet">{say.unverified}</small>];
  const named = (name: "product" | "party"): Column<Line> => ({
    title: label(name),
    show: (line) => line[name] && <UserText text={nameIn(report, line[name])} most={80} />,
    text: (line) => nameIn(report, line[name]),
  });
  const deal = ({ contract }: Line) => contract && to("deal", contract);
  const moved = movements(report);
  return (
    <>
      <Table
        caption={[
          <div class="quiet">
            <Organisation oid={report.exchange} />
          </div>,
          unverified(say.summary),
        ]}
        columns={totals}
        rows={moved.filter(([name, minor]) => minor !== 0n || name !== "total_other")}
        total={[say.closingFunds, figure(sum(moved.map(([, minor]) => minor)), currency)]}
      />
      <Table
        caption={unverified(say.closingBalance)}
        columns={totals}
        rows={balances(report).filter(([, minor], at) => at < 2 || minor !== 0n)}
      />
      <Table<Line>
        caption={unverified(say.movements)}
        columns={[
          dayColumn(label("date"), (line) => line.time_ms),
          textColumn(label("kind"), (line) => label(line.kind)),
          named("product"),
          named("party"),
          { title: label("order"), show: (line) => asLink(numberOf(line), deal(line)), text: numberOf },
          amountColumn(label("amount"), (line) => line.amount_minor, currency),
          { title: label("invoice"), show: (line) => line.invoice && asLink(say.open, deal(line)) },
        ]}
        rows={report.lines}
        empty={say.empty}
      />
    </>
  );
}
