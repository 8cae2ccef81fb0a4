import { requiredAmount } from "circula";
import { figure } from "../../../amount.ts";
import { type Column, Table } from "../../../components/Table.tsx";
import type { Line, Lines } from "../../../market/lines.ts";
import { anyExchange } from "../../../market/lines_address.ts";
import { institutionColumns, offerColumns, productColumns, saleColumns, titleColumns } from "./columns.tsx";
import { words } from "./words.ts";

export function LineTable({ found }: { found: Lines }) {
  const { figure: shown, lines, to, of, exchange, role, isWhole } = found;
  const say = words();
  const table = <Fields,>(columns: readonly Column<Line<Fields>>[], total?: readonly string[]) => (
    <Table
      caption={say.caption[shown]}
      columns={columns}
      rows={lines}
      {...(total && { total })}
      empty={say.noEntries}
      file={["market", to, shown, of, exchange, role].filter(Boolean).join("-").replaceAll(",", "-")}
    />
  );
  switch (shown) {
    case "institutions":
      return table(institutionColumns(of));
    case "products":
      return table(productColumns());
    case "listed":
      return table(offerColumns(of));
    case "certified":
    case "dormant":
      return table(titleColumns(of));
    case "sales": {
      const columns = saleColumns(currencyOf(found), isOnePlace(exchange) ? exchange : undefined, role);
      const sum = figure(sumOfSales(lines), currencyOf(found));
      return table(columns, isWhole ? [say.total, ...columns.slice(2).map(() => ""), sum] : undefined);
    }
  }
}

const isOnePlace = (exchange = anyExchange) => exchange !== anyExchange && !exchange.includes(",");

export const currencyOf = ({ of }: Lines) => of ?? "CNY";

export function sumOfSales(sales: readonly Line<unknown>[]): bigint {
  return sales.reduce((sum, sale) => sum + requiredAmount(sale, "value_minor"), 0n);
}
