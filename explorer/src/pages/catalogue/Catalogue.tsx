import { useMemo } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { FileField } from "../../components/FileField.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { SearchField } from "../../components/SearchField.tsx";
import { UserText } from "../../components/UserText.tsx";
import { useLoaded } from "../../loaded.ts";
import { type Entry, loadEntries } from "./load.ts";
import { Operators } from "./Operators.tsx";
import { Results, setParameter } from "./Results.tsx";
import { exampleQueries, indexed, maxQueryLength } from "./search.ts";
import { words } from "./words.ts";

/** Shown while the catalogue reloads after a visit to a product page. */
let previous: readonly Entry[] | undefined;

export default function Catalogue({ query }: PageProps) {
  const loaded = useLoaded(loadEntries, []);
  previous = loaded.value ?? previous;
  const entries = useMemo(() => previous?.map(indexed), [previous]);
  const examples = exampleQueries(entries ?? []);
  const text = query.get("q") ?? "";
  const say = words();
  return (
    <>
      <div class="card hero stack">
        <PageHeader title={say.title}>{say.summary}</PageHeader>
        <SearchField
          isLarge
          hint={say.searchHint}
          initial={text}
          onSearch={(typed) => setParameter("q", typed ? [typed.slice(0, maxQueryLength)] : [])}
        />
        <div class="row">
          {text ? (
            <a href={to("find", text)}>{say.searchRegister}</a>
          ) : (
            examples.length > 0 && [
              <span class="quiet">{say.examples}</span>,
              examples.map((q) => (
                <a key={q} href={to("catalogue", { q })}>
                  <UserText text={q} />
                </a>
              )),
            ]
          )}
        </div>
      </div>
      <Answer of={{ ...loaded, value: entries }} isPart>
        {(all) =>
          all.length > 0 ? (
            <Results entries={all} query={query} />
          ) : (
            <EmptyState title={say.empty} action={<Button href={to("sell")}>{say.sell}</Button>} />
          )
        }
      </Answer>
      <FileField />
      <Operators />
    </>
  );
}
