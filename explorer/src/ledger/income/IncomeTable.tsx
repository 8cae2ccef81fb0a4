import { figure } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { shortDay } from "../../time.ts";
import { type KnownNames, Named, soldId } from "../Named.tsx";
import { type Balances, type CsvLine, statementCsv } from "../statement_csv.ts";
import { wordFor } from "../words.ts";
import { causeOf, type Line, sumOf } from "./lines.ts";
import { englishKinds, words } from "./words.ts";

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

/** Income line by line, with its total. */
export function IncomeTable({ lines, currency, names, balances, file, saleAt }: Props) {
  const say = words();
  const posted: Column<Line> = {
    title: say.posted,
    show: ({ postedMs }) => (postedMs ? shortDay(postedMs) : "—"),
  };
  const shown = [
    ...(lines.some(({ postedMs }) => postedMs) ? [posted] : []),
    ...columns(currency, names, saleAt),
  ];
  return (
    <Table
      caption={say.lines}
      columns={shown}
      rows={lines}
      total={[say.total, ...shown.slice(2).map(() => ""), figure(sumOf(lines), currency)]}
      file={file}
      csv={() => statementCsv(lines.map(csvLine), currency, names, balances)}
      empty={say.none}
    />
  );
}

function columns(currency: string, names: KnownNames, saleAt: Props["saleAt"]): Column<Line>[] {
  const say = words();
  return [
    { title: say.sold, show: ({ soldMs }) => shortDay(soldMs) },
    {
      title: say.product,
      show: ({ product }) =>
        product ? <Named id={product} text={soldId(product, names)} names={names} /> : "—",
    },
    {
      title: say.party,
      show: ({ party }) => (party ? <Named id={party} names={names} /> : "—"),
    },
    { title: say.what, show: lineText },
    {
      title: say.amount(currency),
      figures: true,
      show: ({ amountMinor, sale }) => {
        const amount = figure(amountMinor, currency);
        return sale && saleAt ? <a href={saleAt(sale)}>{amount}</a> : amount;
      },
    },
  ];
}

/** "refund: share" */
function lineText(line: Line): string {
  const say = words();
  const what = wordFor(say.kinds, kindOf(line));
  if (line.isGuarantee) return say.guarantee(what);
  return line.isRefund ? say.refund(what) : what;
}

const kindOf = ({ kind, amountMinor }: Line) => (kind === "top_up" && amountMinor < 0n ? "given" : kind);

function csvLine(line: Line): CsvLine {
  const group = line.place === "account" ? "paid" : line.place;
  return { ...line, what: wordFor(englishKinds, kindOf(line)), kind: causeOf(line), group };
}
