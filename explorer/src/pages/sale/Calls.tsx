import { objectId, type Shape, toHex } from "circula";
import { count } from "../../amount.ts";
import { askForText } from "../../api.ts";
import { Facts } from "../../components/Facts.tsx";
import { FileCheck } from "../../components/FileCheck.tsx";
import { Section } from "../../components/Layout.tsx";
import { TariffTable } from "../../ledger/metering/TariffTable.tsx";
import { words } from "../../ledger/metering/words.ts";
import { useLoaded } from "../../loaded.ts";
import { checkProof } from "../../proof/check.ts";
import type { ProvenSale } from "../../proof/sale.ts";
import { month } from "../../time.ts";

async function provenFields<Fields>(key: string, signal: AbortSignal) {
  const { proven } = await checkProof(await askForText(`/v1/proofs/${key}`, { signal }));
  return proven?.subject === key ? (proven.fields as Fields | undefined) : undefined;
}

async function loadCalls(billKey: string, grossMinor: bigint, signal: AbortSignal) {
  const { metered, priced_by, amount_minor } =
    (await provenFields<Shape<"BillState">>(billKey, signal)) ?? {};
  // An old proof could show the bill before the buyer's count or a ruling replaced it.
  if (!metered?.listing || amount_minor !== String(grossMinor)) return undefined;
  const key = `tariff/${toHex(objectId("listing", metered.listing))}/${metered.price_version}`;
  return { ...metered, priced_by, tariff: (await provenFields<Shape<"TariffState">>(key, signal))?.tariff };
}

/** The count and tariff of a metered sale. It displays only proven values, and nothing for other sales. */
export function Calls({ of: { contract, milestone, gross_minor, currency } }: { of: ProvenSale["settled"] }) {
  const key = `bill/${toHex(contract)}/${milestone}`;
  const { value } = useLoaded((signal) => loadCalls(key, gross_minor, signal), [key]);
  if (!value) return null;
  const { units = "0", log, priced_by = "unspecified", tariff } = value;
  const say = words();
  return (
    <>
      <Section title={say.callsBehind}>
        <Facts
          rows={[
            [say.month, month(value.month ?? "")],
            [say.calls, count(units)],
            [say.billedBy, say.bases[priced_by]],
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
      {tariff && <TariffTable of={tariff} currency={currency} calls={BigInt(units)} />}
    </>
  );
}
