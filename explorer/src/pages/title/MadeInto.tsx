import { Answer } from "../../components/Answer.tsx";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { relatedTo } from "../../ledger/related.ts";
import { useLoaded } from "../../loaded.ts";
import { words } from "./words.ts";

/** Products that have it in them, also by way of others, and titles that were derived from it. */
export function MadeInto({ id }: { id: string }) {
  const say = words();
  const made = useLoaded((signal) => readMade(id, signal), [id]);
  return (
    <section>
      <h2>{say.madeInto}</h2>
      <Answer of={made} isPart>
        {(found) =>
          found.length === 0 ? (
            <p>{say.nothingMade}</p>
          ) : (
            <ul class="title-list">
              {found.map((each) => (
                <li key={each}>
                  <TitleName id={each} />
                </li>
              ))}
            </ul>
          )
        }
      </Answer>
    </section>
  );
}

async function readMade(id: string, signal: AbortSignal): Promise<readonly string[]> {
  const related = await relatedTo(titleSubject(id), ["product", "asset"], signal);
  // Versions of a product are subjects of their own, also those of this one.
  const ids = new Set(related.map((one) => one.id.split("/")[0] as string));
  ids.delete(id);
  return [...ids];
}
