import { figure, titleWithUnit } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { isoDay, shortDay } from "../../time.ts";
import { type KnownNames, Named, soldId } from "../Named.tsx";
import type { Balances } from "../statement_csv.ts";
import { wordFor } from "../words.ts";
import { chineseIncomeCsv, describe, incomeCsv } from "./csv.ts";
import { type Line, sumOf } from "./lines.ts";
import { words } from "./words.ts";

interface Props {
  readonly lines: readonly Line[];
  readonly currency: string;
  readonly names: KnownNames;
  /** Absent if the lines are a selection from the statement. */
  readonly balances?: Balances | undefined;
  /** The name of the CSV file without its ending. */
  readonly file: string;
  /** The address of the sale behind a line, where there are pages for it. */
  readonly saleAt?: (sale: string) => string;
}

/** Also part of verify.html, so it avoids the column helpers, which import the node's client. */
export function IncomeTable({ lines, currency, names, balances, file, saleAt }: Props) {
  const say = words();
  const date = (title: string, key: "postedMs" | "soldMs"): Column<Line> => ({
    title,
    show: ({ [key]: ms }) => (ms ? shortDay(ms) : "—"),
    text: ({ [key]: ms }) => (ms ? `${isoDay(ms)} ${shortDay(ms)}` : ""),
  });
  const name = (key: "product" | "party"): Column<Line> => ({
    title: say[key],
    show: ({ [key]: id }) =>
      id ? <Named id={id} text={key === "party" ? id : soldId(id, names)} names={names} /> : "—",
    text: ({ [key]: id }) => names.nameOf(id) ?? id,
  });
  const amount = (line: Line) => figure(line.amountMinor, currency);
  const columns: Column<Line>[] = [
    ...(lines.some(({ postedMs }) => postedMs) ? [date(say.postingDate, "postedMs")] : []),
    date(say.sold, "soldMs"),
    name("product"),
    name("party"),
    {
      title: say.description,
      show: (line) => [describe(line), <div class="quiet">{wordFor(say.places, line.place)}</div>],
      text: (line) => `${describe(line)} ${wordFor(say.places, line.place)}`,
    },
    {
      title: titleWithUnit(say.amount, currency),
      figures: true,
      show: (line) => (line.sale && saleAt ? <a href={saleAt(line.sale)}>{amount(line)}</a> : amount(line)),
      text: amount,
    },
  ];
  return (
    <Table
      caption={say.lines}
      columns={columns}
      rows={lines}
      total={[say.total, ...columns.slice(2).map(() => ""), figure(sumOf(lines), currency)]}
      file={file}
      csv={() => incomeCsv(lines, currency, names, balances)}
      chineseCsv={() => chineseIncomeCsv(lines, currency, names, balances)}
      empty={say.none}
    />
  );
}
