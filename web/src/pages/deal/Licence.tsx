import { count } from "../../amount.ts";
import type { Subject } from "../../api_types.ts";
import { Facts } from "../../components/Facts.tsx";
import { Section } from "../../components/Layout.tsx";
import { DealStatus } from "../../deals/status.tsx";
import { words } from "../../deals/words.ts";
import type { AnyLicence } from "../../ledger/deal/licence.ts";
import { Purposes } from "../../ledger/deal/Purposes.tsx";
import { regionName } from "../../ledger/places.ts";
import { choiceTitle } from "../../ledger/words.ts";
import { day, lastValid } from "../../time.ts";

export function Licence({ fields, standing }: Pick<Subject<AnyLicence>, "fields" | "standing">) {
  const {
    acts,
    modes,
    purposes,
    territory,
    from_s = "0",
    to_s = "0",
    uses_max = "0",
    retention_days,
  } = fields.terms ?? {};
  const say = words();
  return (
    <Section title={say.licence}>
      <Facts
        rows={[
          [
            say.status,
            [
              standing && <DealStatus of={standing} />,
              " ",
              fields.status === "conditional" && say.conditional,
            ],
          ],
          [say.acts, acts?.map(choiceTitle).join(" · ")],
          [say.purpose, <Purposes of={purposes} />],
          [say.territory, territory?.map(regionName).join(" · ") || say.nationwide],
          [say.stages.delivery, modes?.map(choiceTitle).join(" · ")],
          [say.uses, uses_max !== "0" && count(uses_max)],
          [say.validFrom, from_s !== "0" && day(Number(from_s) * 1000)],
          [say.validUntil, to_s !== "0" && lastValid(to_s)],
          [say.deletion, retention_days ? say.withinDays(retention_days) : undefined],
        ]}
      />
    </Section>
  );
}
