import type { Shape } from "circula";
import type { Subject } from "../../api_types.ts";
import type { Contract } from "../../ledger/deal/contract.ts";
import { tariffKey } from "../../ledger/metering/tariff.ts";
import { ifFound, readSubject } from "../../ledger/queries.ts";

export type Metering = NonNullable<Awaited<ReturnType<typeof loadMetering>>>;

/** The tariff and the started months, of which a contract has at most 32. Undefined for a deal without a tariff. */
export async function loadMetering(
  order: Shape<"OrderState"> | undefined,
  contract: Subject<Contract> | undefined,
  signal: AbortSignal,
) {
  const read = <Fields>(key: string) => readSubject<Fields>(key, signal);
  const milestones = contract?.fields.exchange ? contract.fields.milestones : [];
  const isMetered = contract
    ? milestones[0]?.trigger === "usage"
    : order?.total_minor !== "0" &&
      (await read<Shape<"ListingState">>(`listing/${order?.listing}`)).fields.model === "tiered";
  if (!isMetered) return undefined;
  const started = milestones
    .map((milestone, at) => ({ ...milestone, key: `${contract?.id}/${at + 1}` }))
    .filter(({ mode }) => mode === "api");
  const months = await Promise.all(
    started.map(async ({ key, status }) => ({
      status,
      usage: await read<Shape<"UsageState">>(`usage/${key}`),
      bill: status === "delivering" ? undefined : await ifFound(read<Shape<"BillState">>(`bill/${key}`)),
    })),
  );
  // A forum can read the counts but not the purchase order.
  const priced = order ?? months[0]?.usage.fields;
  const tariff = priced && (await read<Shape<"TariffState">>(tariffKey(priced)));
  return {
    tariff: tariff?.fields.tariff,
    months,
    subjects: [tariff, ...months.flatMap(({ usage, bill }) => [usage, bill])],
  };
}
