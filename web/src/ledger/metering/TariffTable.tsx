import { count, share, unitPrice } from "../../amount.ts";
import { type Column, Table } from "../../components/Table.tsx";
import { callsInTier, costMicros, type Tariff, type Tier, tiersOf } from "./tariff.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: Tariff;
  readonly currency: string;
  /** A month's calls, to break down by tier. */
  readonly calls?: bigint;
}

export function TariffTable({ of: tariff, currency, calls }: Props) {
  const say = words();
  const tiers = tiersOf(tariff);
  const limit = tiers.at(-1)?.upTo;
  const columns: Column<Tier>[] = [
    {
      title: say.callsPerMonth,
      show: ({ after, upTo }) =>
        upTo ? `${count(after + 1n)}–${count(upTo)}` : say.andMore(count(after + 1n)),
    },
    {
      title: say.pricePerCall,
      figures: true,
      show: ({ micros }) => (micros ? unitPrice(micros, currency) : say.free),
    },
  ];
  if (calls !== undefined) {
    const within = (tier: Tier) => callsInTier(calls, tier);
    columns.push(
      { title: say.calls, figures: true, show: (tier) => count(within(tier)) },
      { title: say.cost, figures: true, show: (tier) => unitPrice(within(tier) * tier.micros, currency) },
    );
  }
  const total = calls !== undefined && [
    say.total,
    "",
    count(calls),
    unitPrice(costMicros(tariff, calls), currency),
  ];
  return (
    <>
      <Table caption={say.tariff} columns={columns} rows={tiers} {...(total && { total })} />
      <p class="quiet">
        {say.tariffNote(share(tariff.tolerance_ppm ?? 0))}
        {limit !== undefined && say.limit(count(limit))}
      </p>
    </>
  );
}
