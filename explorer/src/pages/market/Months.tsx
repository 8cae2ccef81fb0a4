import { plainAmount } from "circula";
import { count, figure } from "../../amount.ts";
import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { csvHeadings } from "../../csv/headings.ts";
import type { Period, YearView } from "./figures.ts";
import { salesOf } from "./lines/address.ts";
import { Opens } from "./lines/Opens.tsx";
import { MonthPicture } from "./MonthPicture.tsx";
import { spanText } from "./periods.ts";
import { words } from "./words.ts";

/** What was sold month by month, with the year before to compare. */
export function Months({ sales, year, currency, mayReadSales }: YearView) {
  const say = words();
  const periods = sales?.periods ?? [];
  if (periods.length === 0) return null;
  const linesOf = ({ from, to }: Period) => (mayReadSales ? salesOf(from, to, currency) : undefined);
  const newest = [...periods].reverse();
  return (
    <>
      {periods.length > 1 && (
        <Section title={say.byMonth}>
          {" "}
          <MonthPicture periods={periods} currency={currency} />
        </Section>
      )}
      <Table
        caption={say.eachMonth}
        columns={[
          { title: say.month, show: ({ from, to }) => spanText(from, to), csv: ({ to }) => to },
          {
            title: say.sales,
            figures: true,
            show: (period) => <Opens lines={linesOf(period)}>{count(period.sales)}</Opens>,
            csv: ({ sales }) => String(sales),
          },
          {
            title: say.value(currency),
            figures: true,
            show: (period) => <Opens lines={linesOf(period)}>{figure(period.value_minor, currency)}</Opens>,
            csv: ({ value_minor }) => plainAmount(BigInt(value_minor), currency),
          },
        ]}
        rows={newest}
        headings={csvHeadings().salesByMonth(currency)}
        file={`market-${year}-by-month`}
      />
      <p class="quiet">
        {say.beforeRefunds} {periods.some(({ from, to }) => from !== to) && say.monthsTogether}
      </p>{" "}
    </>
  );
}
