import { requiredAmount, type Shape } from "circula";
import { count, figure, titleWithUnit } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { words } from "../../ledger/metering/words.ts";
import { month } from "../../time.ts";
import type { Metering } from "./load_metering.ts";

type Month = Metering["months"][number];

const withNote = (value: string, note: string | false) => [value, note && <div class="quiet">{note}</div>];

const costOf = ({ status, usage, bill }: Month) =>
  status === "terminated"
    ? 0n
    : bill
      ? requiredAmount(bill.fields, "amount_minor")
      : BigInt(usage.fields.seller_count?.cost_minor ?? 0);

export function Usage({ of: { months, tariff }, currency }: { of: Metering; currency: string }) {
  const say = words();
  const reading = (side: Shape<"MeterReading"> | undefined) =>
    side ? withNote(count(side.units ?? 0), side.final ? say.final : say.soFar) : "—";
  const columns: Column<Month>[] = [
    { title: say.month, show: ({ usage }) => month(usage.fields.month ?? "") },
    { title: say.sellerCount, figures: true, show: ({ usage }) => reading(usage.fields.seller_count) },
    { title: say.buyerCount, figures: true, show: ({ usage }) => reading(usage.fields.buyer_count) },
    {
      title: titleWithUnit(say.cost, currency),
      figures: true,
      show: (row) =>
        withNote(
          figure(costOf(row), currency),
          row.status === "delivering" ? say.soFar : say.bases[row.bill?.fields.priced_by ?? "unspecified"],
        ),
    },
    {
      title: titleWithUnit(say.budgetLeft, currency),
      figures: true,
      show: (row) => {
        const { remaining_units = 0 } = row.usage.fields;
        const left = figure(requiredAmount(row.usage.fields, "budget_minor") - costOf(row), currency);
        return withNote(left, row.status === "delivering" && say.callsLeft(count(remaining_units)));
      },
    },
  ];
  return (
    <>
      <Table caption={say.usage} columns={columns} rows={months} empty={say.notStarted} />
      {tariff && <TariffTable of={tariff} currency={currency} />}
    </>
  );
}
