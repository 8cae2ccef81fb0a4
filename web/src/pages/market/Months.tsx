import { Section } from "../../components/Layout.tsx";
import { Table } from "../../components/Table.tsx";
import { countColumn, linkedColumn } from "../../ledger/columns.tsx";
import type { Period, YearView } from "../../market/figures.ts";
import { salesOf } from "../../market/lines_address.ts";
import { MonthPicture } from "./MonthPicture.tsx";
import { valueColumn } from "./Parts.tsx";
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
          linkedColumn(
            countColumn<Period>(say.sales, ({ sales }) => sales),
            linesOf,
          ),
          linkedColumn(
            valueColumn<Period>(currency, ({ value_minor }) => value_minor),
            linesOf,
          ),
        ]}
        rows={newest}
        file={`market-${year}-by-month`}
      />
      <p class="quiet">
        {say.beforeRefunds} {periods.some(({ from, to }) => from !== to) && say.monthsTogether}
      </p>{" "}
    </>
  );
}
