import type { Shape } from "circula";
import { Facts } from "../../components/Facts.tsx";
import { CodeLabel } from "../../ledger/CodeLabel.tsx";
import { choiceWord, wordFor } from "../../ledger/words.ts";
import { listed } from "../../listed.ts";
import { lastMoment } from "../../time.ts";
import { words } from "./words.ts";

/** What the buyer may do with the data. */
export function Licence({ fields: { terms = {}, status } }: { fields: Shape<"LicenceState"> }) {
  const say = words();
  const { acts = [], modes = [], purposes = [], territory = [], to_s, retention_days } = terms;
  return (
    <section>
      <h2>{say.licence}</h2>
      <Facts
        rows={[
          [say.state, wordFor(say.licenceStates, status)],
          [say.mayDo, acts.map(choiceWord).join(" · ")],
          [
            say.purposes,
            purposes.length > 0 && listed(purposes.map((code) => <CodeLabel list="purposes" code={code} />)),
          ],
          [say.territory, territory.length > 0 ? territory.join(" · ") : say.wholeCountry],
          [say.delivery, modes.map(choiceWord).join(" · ")],
          [say.until, to_s && lastMoment(Number(to_s) * 1000)],
          [say.deleted, retention_days ? say.daysLater(retention_days) : undefined],
        ]}
      />
    </section>
  );
}
