import type { LedgerRecord, Shape } from "circula";
import { Answer } from "../components/Answer.tsx";
import { Banner } from "../components/Banner.tsx";
import { titlesUnder } from "../ledger/derived.ts";
import { loadEach } from "../ledger/load_each.ts";
import { TitleName } from "../ledger/NameLinks.tsx";
import { titleSubject } from "../ledger/names.ts";
import { subjectFields } from "../ledger/queries.ts";
import { freezesOf } from "../ledger/restriction/load.ts";
import { useLoaded } from "../loaded.ts";
import { bodyOf } from "./requests.ts";
import { words } from "./words.ts";

async function loadStillFrozen(lifted: string, signal: AbortSignal): Promise<string[]> {
  const order = await subjectFields<Shape<"RegOrderState">>(`reg_order/${lifted}`, signal);
  const { derived } = await titlesUnder(order?.freeze ?? {}, signal);
  const orders = await loadEach(derived, (id) => freezesOf(titleSubject(id)), Infinity);
  return derived.filter((_, at) => orders[at]?.some((other) => other !== lifted));
}

/** For the lifting of an order: the derived titles that it does not release. The dry run covers the order's own target. */
export function StillFrozen({ record }: { record: LedgerRecord }) {
  const lifted = bodyOf({ record }, "RegOrder")?.unfreeze?.reg_order;
  return lifted ? <Titles lifted={lifted} /> : null;
}

function Titles({ lifted }: { lifted: string }) {
  return (
    <Answer of={useLoaded((signal) => loadStillFrozen(lifted, signal), [lifted])} isPart>
      {(ids) =>
        ids.length > 0 && (
          <Banner tone="warning">
            <p>{words().stillFrozen}</p>
            <ul>
              {ids.map((id) => (
                <li key={id}>
                  <TitleName id={id} page="case" />
                </li>
              ))}
            </ul>
          </Banner>
        )
      }
    </Answer>
  );
}
