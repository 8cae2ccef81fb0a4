import { Answer } from "../../components/Answer.tsx";
import { Table } from "../../components/Table.tsx";
import { textColumn, titleColumn } from "../../ledger/columns.tsx";
import { derivedFrom } from "../../ledger/derived.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { readSubject } from "../../ledger/queries.ts";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import type { Register } from "../../titles/register.ts";
import { typeName, words } from "../../titles/words.ts";

/** A title's current sources, and the products and assets derived from it. */
export function Lineage({ register }: { register: Register }) {
  const say = words();
  const lineage = useLoaded(
    (signal) => Promise.all([sourcesOf(register, signal), derivedFrom(register.id, signal)]),
    [register.id],
  );
  return (
    <Answer of={lineage} isPart>
      {([sources, derived]) => (
        <>
          <Table
            caption={say.sources}
            rows={sources}
            empty={say.noSources}
            columns={[
              { title: say.name, show: ({ asset }) => (asset ? <TitleName id={asset} /> : say.unregistered) },
              { title: say.origin, show: ({ how }) => wordFor(say.origins, how) },
            ]}
          />
          <Table
            caption={say.derived}
            rows={derived}
            empty={say.noDerived}
            columns={[titleColumn(say.name, (id: string) => id), textColumn(say.type, typeName)]}
          />
        </>
      )}
    </Answer>
  );
}

async function sourcesOf({ id, registered: { fields } }: Register, signal: AbortSignal) {
  if (fields.description) return fields.description.sources;
  const key = `product/${id}/${fields.versions}`;
  const version = await readSubject<{ description: { inputs?: { subject: string }[] } }>(key, signal);
  return (version.fields.description.inputs ?? []).map(({ subject }) => ({ asset: subject, how: "input" }));
}
