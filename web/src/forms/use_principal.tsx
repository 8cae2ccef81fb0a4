import { objectId } from "circula";
import { useState } from "preact/hooks";
import { money } from "../amount.ts";
import { Select } from "../components/FilterBar.tsx";
import { escaped } from "../components/visible_text.ts";
import { mandateStatus, mandatesOf, remainingMinor } from "../ledger/controls/mandates.ts";
import { words } from "../ledger/controls/words.ts";
import { nameOf } from "../ledger/names.ts";
import { ledgerTime } from "../ledger/queries.ts";
import { useLoaded } from "../loaded.ts";

const delegable = ["order", "contract", "delivery", "acceptance", "usage"] as const;
/** Further principals appear as their codes. */
const maxNames = 100;

async function usableMandates(agent: string, body: string, signal: AbortSignal) {
  const type = delegable.find((name) => name === body.toLowerCase());
  if (!type) return [];
  const received = (await mandatesOf(agent, signal, true)).filter(
    ({ fields: { terms } }) => terms.agent === agent && terms.record_types.includes(type),
  );
  if (received.length === 0) return [];
  const nowMs = await ledgerTime(signal);
  return Promise.all(
    received
      .filter((mandate) => mandateStatus(mandate, nowMs) === "active")
      .map(async (mandate, at) => {
        const { principal } = mandate.fields.terms;
        return { ...mandate, name: (at < maxNames && (await nameOf(`org/${principal}`))) || principal };
      }),
  );
}

/** Lets an agent choose a mandate for a record with this body. There is no `picker` if it has none. */
export function usePrincipal(agent: string, body: string) {
  const { value: mandates = [] } = useLoaded((signal) => usableMandates(agent, body, signal), [agent, body]);
  const [chosen, setChosen] = useState("");
  const say = words();
  const principal = mandates.find(({ id }) => id === chosen)?.fields.terms.principal;
  const options = mandates.map((mandate) => {
    const left = say.left(money(remainingMinor(mandate), mandate.fields.terms.currency));
    return [mandate.id, `${escaped(mandate.name)} · ${left} · ${mandate.id.slice(0, 9)}`] as const;
  });
  return {
    onBehalf: principal ? { principal, mandate: objectId("mandate", chosen) } : undefined,
    picker: options.length > 0 && (
      <Select
        label={say.onBehalf}
        value={chosen}
        onChange={setChosen}
        options={[["", say.ownOrganisation], ...options]}
      />
    ),
  };
}
