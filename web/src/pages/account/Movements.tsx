import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { Table } from "../../components/Table.tsx";
import { chineseCsv } from "../../ledger/chinese_csv.ts";
import { amountColumn, dateColumn, textColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { statementCsv } from "../../ledger/statement_csv.ts";
import { wordFor } from "../../ledger/words.ts";
import { words } from "../../statements/account_words.ts";
import { momentsOf } from "../../statements/periods.ts";
import { csvLine, idText } from "./csv_line.ts";
import type { Movement, Statement } from "./load.ts";

export function Movements({ of }: { of: Statement }) {
  const say = words();
  const { oid, exchange, currency, period, movements } = of;
  const csv = () => {
    const lines = movements.map((movement) => csvLine(movement, exchange));
    return statementCsv(lines, currency, of.names, { ...of, period: momentsOf(period) });
  };
  const inChinese = () => {
    const lines = movements.map((one) => ({
      ...csvLine(one, exchange),
      what: wordFor(say.causes, one.cause),
    }));
    return chineseCsv(lines, currency, of.names, { ...of, period: momentsOf(period) });
  };
  return (
    <Table<Movement>
      caption={say.movements}
      columns={[
        dateColumn(say.postingDate, (row) => row.timeMs),
        textColumn(say.type, (row) => wordFor(say.causes, row.cause)),
        { title: say.details, show: (row) => <Source of={row} oid={oid} /> },
        amountColumn(say.amount, (row) => row.amountMinor, currency),
        amountColumn(say.balance, (row) => row.balanceMinor, currency),
      ]}
      rows={movements}
      total={[say.closingBalance, "", "", "", figure(of.closingMinor, currency)]}
      file={`${of.subject.replace(/[/@]/g, "-")}-${period}`}
      csv={csv}
      chineseCsv={inChinese}
      empty={say.empty}
    />
  );
}

function Source({ of: { cause, reference, counter, party }, oid }: { of: Movement; oid: string }) {
  const { view } = words();
  const [kind, id = ""] = counter.split("/");
  if (kind === "cycle") return <a href={to("cycle", idText(kind, id))}>{view.cycle}</a>;
  const sale = cause === "settle" ? reference : kind === "event" ? id : undefined;
  if (sale) return <a href={to("sale", idText("event", sale), { org: oid })}>{view.sale}</a>;
  if (kind === "hold") return <a href={to("deal", idText("contract", id))}>{view.contract}</a>;
  if (kind === "payout" || kind === "deposit" || kind === "seizure" || kind === "waiver")
    return <a href={to("object", kind, idText(kind, id))}>{view[kind]}</a>;
  return party ? <Organisation oid={party} /> : <Id value={reference} />;
}
