import type { Shape } from "circula";
import { count, figure, sum } from "../../amount.ts";
import { ask } from "../../api.ts";
import { Answer } from "../../components/Answer.tsx";
import { Figure, Figures } from "../../components/Figure.tsx";
import { Table } from "../../components/Table.tsx";
import { amountColumn, codeColumn } from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { roleName } from "./Parts.tsx";
import { words } from "./words.ts";

/** The sales and income of `circula market`. Unlike the public figures, they include every sale and refund. */
export function Totals({ currency }: { currency: string }) {
  const say = words();
  const loaded = useLoaded((signal) => ask<Shape<"MarketReport">>("/v1/reports/market", { signal }), []);
  const amount = (totals: Readonly<Record<string, string>>) => BigInt(totals[currency] ?? 0);
  return (
    <Answer of={loaded} isPart>
      {({ height, trades, paid_minor, reported_minor, refunded_minor, income_minor }) => {
        const rows = Object.entries(income_minor).map(([role, totals]) => ({ role, minor: amount(totals) }));
        return (
          <>
            <p>{say.totalsCover(count(height))}</p>
            <Figures>
              <Figure label={say.allSales} value={count(trades)} />
              <Figure label={say.paidSales} value={figure(amount(paid_minor), currency)} unit={currency} />
              <Figure
                label={say.reportedSales}
                value={figure(amount(reported_minor), currency)}
                unit={currency}
              />
              <Figure label={say.refunded} value={figure(amount(refunded_minor), currency)} unit={currency} />
            </Figures>
            <Table
              caption={say.netIncome}
              columns={[
                codeColumn(say.role, "role", roleName),
                amountColumn<{ minor: bigint }>(say.afterRefunds, ({ minor }) => minor, currency),
              ]}
              rows={rows}
              total={[say.total, figure(sum(rows.map(({ minor }) => minor)), currency)]}
              file="market-income"
            />
          </>
        );
      }}
    </Answer>
  );
}
