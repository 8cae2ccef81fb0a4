import { objectId, type Shape, toHex } from "circula";
import { count, money } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Facts } from "../../components/Facts.tsx";
import { FileCheck } from "../../components/FileCheck.tsx";
import { Section } from "../../components/Layout.tsx";
import { Problem } from "../../components/Problem.tsx";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { costMicros } from "../../ledger/metering/tariff.ts";
import { words } from "../../ledger/metering/words.ts";
import { ifFound, ifReadable } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import type { ProvenSale } from "../../proof/sale.ts";
import { month } from "../../time.ts";
import { prove } from "./load.ts";

async function loadCalls(billKey: string, grossMinor: bigint, signal: AbortSignal) {
  const bill = await prove(billKey, signal);
  if (!bill) return "unproven";
  const { metered, priced_by, amount_minor } = (bill.fields ?? {}) as Shape<"BillState">;
  if (!metered?.listing) return undefined;
  const key = `tariff/${toHex(objectId("listing", metered.listing))}/${metered.price_version}`;
  const { tariff } = ((await prove(key, signal))?.fields ?? {}) as Shape<"TariffState">;
  // An old proof could show the bill before the buyer's count or a ruling replaced it.
  return tariff && amount_minor === String(grossMinor) ? { ...metered, priced_by, tariff } : "unproven";
}

/** The count and tariff of a metered sale. It displays only proven values, and nothing for other sales. */
export function Calls({ of: { contract, milestone, gross_minor, currency } }: { of: ProvenSale["settled"] }) {
  const key = `bill/${toHex(contract)}/${milestone}`;
  const { value, problem, again } = useLoaded(
    (signal) => ifFound(ifReadable(loadCalls(key, gross_minor, signal))),
    [key],
  );
  const say = words();
  if (problem) return <Problem problem={problem} again={again} />;
  if (!value) return null;
  if (value === "unproven") return <Banner tone="warning">{say.unproven}</Banner>;
  const { units = "0", log, priced_by = "unspecified", tariff } = value;
  const isCounted = priced_by === "seller_count" || priced_by === "buyer_count";
  // Rounding accounts for up to half a minor unit.
  const isCapped = costMicros(tariff, BigInt(units)) - gross_minor * 1_000_000n > 500_000n;
  const note = isCounted ? isCapped && say.capped : say.replaced;
  return (
    <>
      <Section title={say.callsBehind}>
        <Facts
          rows={[
            [say.month, month(value.month ?? "")],
            [say.calls, count(units)],
            [say.billedBy, say.bases[priced_by]],
            [say.billed, [money(gross_minor, currency), note && <div class="quiet">{note}</div>]],
          ]}
        />
        {log?.digest && !log.salted && (
          <FileCheck
            label={say.checkLog}
            hint={say.checkLogHint}
            matches={new Map([[log.digest, say.logMatches]])}
            mismatch={say.logDiffers}
          />
        )}
      </Section>
      <TariffTable of={tariff} currency={currency} calls={BigInt(units)} />
    </>
  );
}
