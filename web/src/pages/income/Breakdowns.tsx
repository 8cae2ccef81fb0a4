// Tables that divide a statement's total. Each row opens its lines.

import { to } from "../../address.ts";
import { count, figure } from "../../amount.ts";
import { type Column, Table, type TableProps } from "../../components/Table.tsx";
import { UserText } from "../../components/UserText.tsx";
import { amountColumn, codeColumn, linkedColumn, textColumn } from "../../ledger/columns.tsx";
import { type Line, sumOf } from "../../ledger/income/lines.ts";
import { soldId } from "../../ledger/Named.tsx";
import { monthOf, periodText } from "../../statements/periods.ts";
import { words } from "../../statements/words.ts";
import { intervalsOf } from "./intervals.ts";
import { facetLabel } from "./Lines.tsx";
import type { Statement } from "./load.ts";
import { distinct, facets, groupLines, linesAddress, select } from "./selection.ts";
import { Unverified } from "./Unverified.tsx";

interface Group {
  readonly key: string;
  readonly lines: readonly Line[];
}

interface Props extends Omit<TableProps<Group>, "total"> {
  readonly of: Statement;
}

function Breakdown({ of: { lines, currency }, columns, ...table }: Props) {
  const amount = amountColumn<Group>(words().amount, (row) => sumOf(row.lines), currency);
  const total = [words().total, ...columns.slice(1).map(() => ""), figure(sumOf(lines), currency)];
  return <Table {...table} columns={[...columns, amount]} total={total} />;
}

export function ByType({ of }: { of: Statement }) {
  const say = words();
  const rows = Object.keys(say.causes)
    .map((key) => ({ key, lines: select(of.lines, { cause: key }) }))
    .filter(({ lines }) => lines.length > 0);
  const name = textColumn<Group>(say.facets.cause, ({ key }) => facetLabel("cause", key, of.names));
  const columns = [linkedColumn(name, ({ key }) => linesAddress(of, { cause: key }))];
  return <Breakdown of={of} caption={say.by.cause} rows={rows} columns={columns} />;
}

export function ByMonth({ of }: { of: Statement }) {
  const rows = intervalsOf(of).filter(({ key }) => key <= monthOf(of.nowMs));
  const month: Column<Group> = codeColumn(words().month, "key", (key) => (
    <a href={to("income", key, of.query)}>{periodText(key)}</a>
  ));
  return (
    <Breakdown
      of={of}
      caption={<Unverified parts="dates">{words().by.month}</Unverified>}
      rows={rows}
      columns={[month]}
      file="income-by-month"
    />
  );
}

/** The largest amount comes first. */
export function Ranking({ of, by }: { of: Statement; by: "product" | "buyer" }) {
  const say = words();
  const { names } = of;
  const rows = [...groupLines(of.lines, facets[by])]
    .map(([key, lines]) => ({ key, lines, minor: sumOf(lines) }))
    .sort((a, b) => Number(b.minor - a.minor));
  const name: Column<Group> = {
    title: say.facets[by],
    show: ({ key }) => (
      <UserText text={facetLabel(by, key, names)} most={Infinity} href={linesAddress(of, { [by]: key })} />
    ),
    csv: ({ key }) => names.nameOf(key) ?? (by === "product" ? soldId(key, names) : key),
  };
  const buyersOf = (row: Group) => distinct(row.lines, facets.buyer).map((oid) => names.nameOf(oid) ?? oid);
  const buyers: Column<Group> = {
    title: say.buyers,
    isMinor: true,
    show: (row) => {
      const all = buyersOf(row);
      return all.length > 1 ? say.buyerCount(count(all.length)) : <UserText text={all[0] ?? "—"} most={80} />;
    },
    csv: (row) => buyersOf(row).join("; "),
  };
  const sales = textColumn<Group>(say.sales, (row) =>
    String(distinct(select(row.lines, { cause: "sales" }), (line) => line.sale).length),
  );
  const columns = [name, ...(by === "product" ? [buyers] : []), { ...sales, figures: true, isMinor: true }];
  return (
    <Breakdown
      of={of}
      caption={<Unverified parts="names">{say.by[by]}</Unverified>}
      rows={rows}
      columns={columns}
      file={`income-by-${by}`}
      pageSize={8}
    />
  );
}
