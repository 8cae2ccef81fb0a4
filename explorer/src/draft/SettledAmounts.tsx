import type { DryRun, Shape } from "circula";
import { money } from "../amount.ts";
import { Organisation } from "../ledger/NameLinks.tsx";
import { words } from "./words.ts";

type EventEffect = Shape<"EventSettled"> & Shape<"NodeDistributed">;

/** Each payee's amount, royalties included, if the dry run settles a sale and the reader may see its split. */
export function SettledAmounts({ outcome: { effects = [] } }: { outcome: DryRun["records"][number] }) {
  const events = effects.flatMap((effect) =>
    "subject" in effect && effect.subject.startsWith("event/") ? (effect.fields as EventEffect) : [],
  );
  const { currency, gross_minor } = events.find((event) => event.currency) ?? {};
  const amounts = new Map<string, bigint>();
  for (const { payee, amount_minor = 0 } of events.flatMap(({ node }) => node?.lines ?? [])) {
    if (payee) amounts.set(payee, (amounts.get(payee) ?? 0n) + BigInt(amount_minor));
  }
  if (!currency || amounts.size === 0) return null;
  const withheld = [...amounts.values()].reduce((rest, minor) => rest - minor, BigInt(gross_minor ?? 0));
  if (withheld > 0n) amounts.set("", withheld);
  return (
    <>
      <p class="quiet">{words().settledAmounts}</p>
      <dl>
        {Array.from(amounts, ([oid, minor]) => (
          <div class="spread" key={oid}>
            <dt>{oid ? <Organisation oid={oid} /> : words().otherPayees}</dt>
            <dd>{money(minor, currency)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
