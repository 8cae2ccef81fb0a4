import { plainAmount } from "circula/internal";
import { count, figure } from "../../amount.ts";
import { Table } from "../../components/Table.tsx";
import { asLink } from "../../ledger/columns.tsx";
import type { YearView } from "../../market/figures.ts";
import { changeOf, countsOf, dataOf, sumBefore, sumOf, yearBefore } from "../../market/figures.ts";
import { type Figure, linesOf, salesOf } from "../../market/lines_address.ts";
import { signedPercent } from "./roughly.ts";
import { words } from "./words.ts";

type Indicators = ReturnType<typeof words>["rows"];

interface Row {
  readonly name: keyof Indicators;
  readonly now: bigint | number | undefined;
  readonly before: bigint | number | undefined;
  readonly show: (value: bigint | number) => string;
  readonly csv: (value: bigint | number) => string;
  /** What it is made of, in one of the two years. */
  readonly lines: (year: string) => string | undefined;
}

/** The market's figures beside those of the year before. */
export function Comparison(props: YearView) {
  const { market, sales, year } = props;
  const say = words();
  const rows = rowsOf(props);
  const column = (title: string, of: "before" | "now") => ({
    title,
    figures: true,
    show: (row: Row) =>
      row[of] === undefined ? "—" : asLink(row.show(row[of]), row[of] ? row.lines(title) : undefined),
    csv: (row: Row) => (row[of] === undefined ? "" : row.csv(row[of])),
  });
  const labelIn =
    (labels: Indicators) =>
    ({ name }: Row) =>
      name === "value" ? labels.value(props.currency) : labels[name];
  const isFirst = rows.every(({ before }) => before === undefined);
  return (
    <>
      <Table
        caption={say.compared}
        columns={[
          { title: say.figure, show: labelIn(say.rows), csv: labelIn(say.rows) },
          ...(isFirst ? [] : [column(yearBefore(year), "before")]),
          column(year, "now"),
          ...(isFirst ? [] : [{ title: say.change, figures: true, show: changeText }]),
        ]}
        rows={rows}
        file={`market-${year}`}
      />
      <p class="quiet">
        {sumBefore(market, sales, year)?.to ? say.comparedMonths : say.noneBefore(yearBefore(year))}{" "}
        {say.comparedCounts} {say.beforeRefunds}
      </p>
    </>
  );
}

function changeText({ now, before }: Row): string {
  const change = now === undefined ? undefined : changeOf(now, before);
  return change === undefined ? "—" : signedPercent(change);
}

function rowsOf({ market, sales, year, currency, mayReadSales }: YearView): Row[] {
  const sold = [sumOf(sales, year), sumBefore(market, sales, year)].map((sum) => (sum?.to ? sum : undefined));
  const counts = [year, yearBefore(year)].map((each) => countsOf(market, each));
  const data = counts.map(dataOf);
  const row = <Value extends bigint | number>(
    name: Row["name"],
    [now, before]: readonly (Value | undefined)[],
    lines: Row["lines"],
    show: (value: bigint | number) => string = count,
    csv: (value: bigint | number) => string = String,
  ): Row => ({ name, now, before, lines, show, csv });
  const counted = (name: Figure & Row["name"], get: (at: number) => number | undefined) =>
    row(name, [get(0), get(1)], (of) => linesOf(of, name));
  const soldIn = (of: string) => {
    const { from, to } = sold[of === year ? 0 : 1] ?? {};
    return mayReadSales && from && to ? salesOf(from, to, currency) : undefined;
  };
  const sum = (numbers: readonly number[] | undefined) => numbers?.reduce((all, each) => all + each, 0);
  return [
    row(
      "value",
      sold.map((each) => each?.valueMinor),
      soldIn,
      (value) => figure(BigInt(value), currency),
      (value) => plainAmount(BigInt(value), currency),
    ),
    row(
      "sales",
      sold.map((each) => each?.sales),
      soldIn,
    ),
    counted("institutions", (at) => sum(counts[at]?.institutions.map((kind) => kind.count))),
    counted("products", (at) => counts[at]?.products),
    counted("listed", (at) => sum(counts[at]?.listed.map(({ products }) => products))),
    counted("certified", (at) => data[at]?.certified),
    counted("dormant", (at) => data[at]?.dormant),
  ];
}
