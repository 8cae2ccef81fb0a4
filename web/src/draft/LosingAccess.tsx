import type { LedgerRecord } from "circula";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import type { AnyLicence } from "../ledger/deal/licence.ts";
import { type OrderTarget, titlesUnder } from "../ledger/derived.ts";
import { loadEach } from "../ledger/load_each.ts";
import { Organisation, TitleName } from "../ledger/NameLinks.tsx";
import { titleSubject } from "../ledger/names.ts";
import { relatedTo } from "../ledger/queries.ts";
import { listed } from "../listed.ts";
import { useLoaded } from "../loaded.ts";
import { bodyOf } from "./requests.ts";
import { words } from "./words.ts";

/** The titles of each organisation whose licence is in force, or has yet to start. */
async function loadLicensees(order: OrderTarget, signal: AbortSignal) {
  const { named, derived } = await titlesUnder(order, signal);
  const licences = await loadEach(
    [...named, ...derived],
    (id) => relatedTo<AnyLicence>(titleSubject(id), ["licence", "grant"], signal),
    Infinity,
  );
  const titles = new Map<string, Set<string>>();
  for (const { fields, standing } of licences.flat()) {
    const { licensee = "", product = fields.subject ?? "" } = fields;
    if (standing !== "expired" && standing !== "terminated")
      titles.set(licensee, (titles.get(licensee) ?? new Set<string>()).add(product));
  }
  return [...titles];
}

/** For a freeze or a recall of data: the buyers that it cuts off. */
export function LosingAccess({ record }: { record: LedgerRecord }) {
  const order: OrderTarget | undefined =
    bodyOf({ record }, "RegOrder")?.freeze ?? bodyOf({ record }, "RegEnforcement")?.recall;
  return order?.subject || order?.data ? <Licensees order={order} /> : null;
}

function Licensees({ order }: { order: OrderTarget }) {
  const say = words().losing;
  return (
    <Answer of={useLoaded((signal) => loadLicensees(order, signal), [JSON.stringify(order)])} isPart>
      {(licensees) => (
        <Banner
          tone={licensees.length > 0 ? "warning" : "info"}
          title={licensees.length > 0 && say.title(licensees.length)}
        >
          <p>{licensees.length > 0 ? say.effect : say.nobody}</p>
          <ul>
            {licensees.map(([oid, titles]) => (
              <li key={oid}>
                <Organisation oid={oid} /> · {listed(Array.from(titles, (id) => <TitleName id={id} />))}
              </li>
            ))}
          </ul>
          <p class="quiet">{say.partial}</p>
        </Banner>
      )}
    </Answer>
  );
}
