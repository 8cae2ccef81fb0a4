import type { Shape } from "circula";

export type Tariff = Shape<"Tariff">;

/** The key of the tariff that a purchase order, a usage count or a bill refers to. */
export const tariffKey = ({ listing, price_version }: { listing?: string; price_version?: number }) =>
  `tariff/${listing}/${price_version}`;

/** A tier covers the calls above `after`, up to and including `upTo`. An open tier has no `upTo`. */
export const tiersOf = ({ tiers = [] }: Tariff) =>
  tiers.map(({ up_to_units = "0", price_micros = "0" }, at) => ({
    after: BigInt(tiers[at - 1]?.up_to_units ?? 0),
    upTo: BigInt(up_to_units) || undefined,
    micros: BigInt(price_micros),
  }));

export type Tier = ReturnType<typeof tiersOf>[number];

/** The calls of a month that fall into a tier. */
export function callsInTier(calls: bigint, { after, upTo = calls }: Tier): bigint {
  const beyond = (end: bigint) => (calls > end ? calls - end : 0n);
  return beyond(after) - beyond(upTo);
}

/** In millionths of a minor unit, before the month's budget caps it. */
export const costMicros = (tariff: Tariff, calls: bigint) =>
  tiersOf(tariff).reduce((sum, tier) => sum + callsInTier(calls, tier) * tier.micros, 0n);

/** The number of calls that a month's budget pays for, or undefined if there is no limit. */
export function callsWithin(tariff: Tariff, budgetMinor: bigint): bigint | undefined {
  let left = budgetMinor * 1_000_000n;
  const tiers = tiersOf(tariff);
  for (const { after, upTo, micros } of tiers) {
    if (micros === 0n) continue;
    if (!upTo || (upTo - after) * micros > left) return after + left / micros;
    left -= (upTo - after) * micros;
  }
  return tiers.at(-1)?.upTo;
}
