import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Id } from "../../components/Id.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { statementCsv } from "../../ledger/statement_csv.ts";
import { wordFor } from "../../ledger/words.ts";
import { day, shortDay } from "../../time.ts";
import { momentsOf } from "../income/periods.ts";
import { csvLine, idText } from "./csv_line.ts";
import type { AccountId, Movement, Statement } from "./load.ts";
import { words } from "./words.ts";

interface Props {
  readonly found: Statement;
  readonly id: AccountId;
  readonly period: string;
}

/** From what was there by each movement to what was left. */
export function Movements({ found, id: { oid, exchange, currency }, period }: Props) {
  const say = words();
  const { movements, openingMinor, closingMinor } = found;
  const moments = momentsOf(period);
  const csv = () => {
    const lines = movements.map((movement) => csvLine(movement, exchange));
    return statementCsv(lines, currency, found.names, { ...found, period: moments });
  };
  const amount = (title: string, of: "amountMinor" | "balanceMinor"): Column<Movement> => ({
    title,
    figures: true,
    show: (movement) => figure(movement[of], currency),
  });
  return (
    <Table
      caption={say.before(day(moments.fromMs), figure(openingMinor, currency))}
      columns={[
        { title: say.day, show: ({ timeMs }) => shortDay(timeMs) },
        { title: say.what, show: ({ cause }) => wordFor(say.causes, cause) },
        { title: say.about, show: (movement) => <About of={movement} oid={oid} /> },
        amount(say.amount(currency), "amountMinor"),
        amount(say.balance(currency), "balanceMinor"),
      ]}
      rows={movements}
      total={[say.left, "", "", "", figure(closingMinor, currency)]}
      file={`${found.subject.replace(/[/@]/g, "-")}-${period}`}
      csv={csv}
      empty={say.nothing}
    />
  );
}

/** What it was for, where a page shows that. */
function About({ of: { cause, reference, counter, party }, oid }: { of: Movement; oid: string }) {
  const [kind, id = ""] = counter.split("/");
  const sale = cause === "settle" ? reference : kind === "event" ? id : undefined;
  if (sale) {
    const shown = idText("event", sale);
    return <a href={to("sale", shown, { org: oid })}>{shown.slice(0, 9)}</a>;
  }
  if (kind === "hold") {
    const deal = idText("contract", id);
    return <a href={to("deal", deal)}>{deal.slice(0, 9)}</a>;
  }
  if (party) return <Organisation oid={party} />;
  if (kind === "payout" || kind === "deposit") return <Id value={idText(kind, id)} />;
  return <Id value={reference} />;
}
