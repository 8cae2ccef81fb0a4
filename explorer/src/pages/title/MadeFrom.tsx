import { ask } from "../../api.ts";
import type { Subject } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { wordFor } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import type { Register } from "./register.ts";
import { words } from "./words.ts";

interface Source {
  readonly id: string;
  readonly how: string;
}

/** Where the data come from: as the applicant said it, or by the newest version of a product. */
export function MadeFrom({ register }: { register: Register }) {
  const say = words();
  const sources = useLoaded((signal) => readSources(register, signal), [register.id]);
  return (
    <section>
      <h2>{say.madeFrom}</h2>
      <Answer of={sources} isPart>
        {(found) =>
          found.length === 0 ? (
            <p>{say.noSource}</p>
          ) : (
            <ul class="title-list">
              {found.map(({ id, how }) => (
                <li key={id + how}>
                  {how && wordFor(say.sources, how)} {id && <TitleName id={id} />}
                </li>
              ))}
            </ul>
          )
        }
      </Answer>
    </section>
  );
}

interface VersionFields {
  readonly description: { readonly inputs: readonly { readonly subject: string }[] };
}

async function readSources({ id, registered: { fields } }: Register, signal: AbortSignal): Promise<Source[]> {
  if (fields.description) return fields.description.sources.map(({ how, asset }) => ({ id: asset, how }));
  const path = `/v1/subjects/product/${id}/${fields.versions}`;
  const version = await ask<Subject<VersionFields>>(path, { signal });
  return version.fields.description.inputs.map(({ subject }) => ({ id: subject, how: "" }));
}
