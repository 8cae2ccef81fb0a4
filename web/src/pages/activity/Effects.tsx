import { effectTypes, type Shape } from "circula";
import { EmptyState } from "../../components/EmptyState.tsx";
import { Disclosure, Section } from "../../components/Layout.tsx";
import { Timeline } from "../../components/Timeline.tsx";
import { effectName, LinkedFields } from "../../ledger/LinkedFields.tsx";
import { subjectLabel } from "../../ledger/labels/labels.ts";
import { Organisation, TitleName } from "../../ledger/NameLinks.tsx";
import { currencyInId, isObjectId, objectAddress, ownersIn } from "../../ledger/subject_address.ts";
import { words } from "./words.ts";

const bookkeeping = /^(replay|unique|serial|counter|period|open_items|approval_quota)\//;

export function Effects({ title, effects }: { title: string; effects: readonly Shape<"Effect">[] }) {
  const shown = effects
    .filter((effect) => "subject" in effect)
    .filter(({ subject }) => !bookkeeping.test(subject));
  const [currency] = shown.flatMap(({ id }) => currencyInId(id) ?? []);
  const say = words();
  const events = shown.map((effect) => {
    const { subject, id, type = 0, fields = {} } = effect;
    const [kind = ""] = subject.split("/");
    const [owner = ""] = ownersIn(id);
    const name = isObjectId(owner)
      ? /^(as|pd)-/.test(owner) && <TitleName id={owner} />
      : owner && <Organisation oid={owner} />;
    return {
      title: (
        <>
          <a href={objectAddress(subject)}>{subjectLabel(kind, id)}</a>
          {name && [" · ", name]}
        </>
      ),
      detail:
        Object.keys(fields).length === 0 ? (
          effectName(effect)
        ) : (
          <Disclosure title={effectName(effect)}>
            <LinkedFields
              type={effectTypes[type]}
              view={fields}
              currency={currencyInId(id) ?? currency}
              withHashes
            />
          </Disclosure>
        ),
    };
  });
  return (
    <Section title={title}>
      {events.length > 0 ? <Timeline events={events} /> : <EmptyState title={say.noEffects} />}
    </Section>
  );
}
