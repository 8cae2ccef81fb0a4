import { to } from "../../address.ts";
import { figure } from "../../amount.ts";
import { Answer } from "../../components/Answer.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { type Column, Table } from "../../components/Table.tsx";
import {
  amountColumn,
  dayColumn,
  linkedColumn,
  organisationColumn,
  titleColumn,
} from "../../ledger/columns.tsx";
import { useLoaded } from "../../loaded.ts";
import { exchangesOnly } from "../../month_end/exchanges_only.tsx";
import { words } from "../../month_end/words.ts";
import { CurrencyPicker, PeriodPicker } from "../../statements/PeriodPicker.tsx";
import { isPeriod, periodText } from "../../statements/periods.ts";
import { milestonesOf } from "./before.ts";
import { openContracts } from "./load.ts";
import { loadSales, type Sale, type SalesFilter, totalOf } from "./sales.ts";
import { UnsettledTable } from "./UnsettledTable.tsx";

export default exchangesOnly(({ who, query }) => {
  const contracts = useLoaded((signal) => openContracts(who.oid, signal), []);
  const unsettled = [...(contracts.value?.values() ?? [])]
    .flatMap(milestonesOf)
    .filter(({ contract, milestone }) => contract.exchange === who.oid && milestone.status === "accepted")
    .sort((a, b) => Number(a.milestone.accepted_at_s) - Number(b.milestone.accepted_at_s));
  return (
    <>
      <PageHeader title={words().pages.settlements}>{words().settlementsHint}</PageHeader>
      <Answer of={contracts} isPart>
        {(pending) => <UnsettledTable unsettled={unsettled} pending={pending} file="not-settled" />}
      </Answer>
      <Settled
        exchange={who.oid}
        chosen={query.getAll("period").find(isPeriod)}
        currency={query.get("currency") ?? "CNY"}
      />
    </>
  );
});

function Settled(filter: SalesFilter) {
  const say = words();
  const { chosen, currency } = filter;
  const loaded = useLoaded((signal) => loadSales(filter, signal), [chosen, currency]);
  const gross = amountColumn<Sale>(say.amount, ({ fields }) => fields.gross_minor, currency);
  const columns: Column<Sale>[] = [
    titleColumn(say.product, ({ fields }) => fields.product),
    { ...organisationColumn(say.seller, ({ fields }) => fields.seller), isMinor: true },
    organisationColumn(say.buyer, ({ fields }) => fields.buyer),
    dayColumn(say.accepted, ({ fields }) => Number(fields.time_s) * 1000),
    amountColumn(say.refunded, ({ fields }) => fields.refunded_minor, currency),
    linkedColumn(gross, ({ id }) => to("sale", id)),
  ];
  const total = (sales: readonly Sale[], key: "gross_minor" | "refunded_minor") =>
    figure(totalOf(sales, key), currency);
  return (
    <Answer of={loaded} isPart>
      {({ sales, period, nowMs }) => (
        <Table
          caption={say.settledIn(periodText(period))}
          actions={[
            <CurrencyPicker
              currency={currency}
              href={(other) => to("settlements", { period, currency: other })}
            />,
            <PeriodPicker
              period={period}
              nowMs={nowMs}
              href={(other) => to("settlements", { period: other, currency })}
            />,
          ]}
          columns={columns}
          rows={sales}
          total={[say.total, "", "", "", total(sales, "refunded_minor"), total(sales, "gross_minor")]}
          file={`settlements-${period}`}
          empty={say.noSales}
        />
      )}
    </Answer>
  );
}
