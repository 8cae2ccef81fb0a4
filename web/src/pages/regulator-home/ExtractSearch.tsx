import { useEffect, useState } from "preact/hooks";
import { to } from "../../address.ts";
import { ask } from "../../api.ts";
import type { SearchAnswer } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Field, TextInput } from "../../components/Field.tsx";
import { FilterBar } from "../../components/FilterBar.tsx";
import { Section } from "../../components/Layout.tsx";
import { UserText } from "../../components/UserText.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { LiveStatus } from "../../ledger/restriction/Restriction.tsx";
import { useLoaded } from "../../loaded.ts";
import { isoDay } from "../../time.ts";
import { DateField } from "../../titles/DateField.tsx";
import { endOfDay } from "../../titles/day.ts";
import { ExtractButton } from "../../titles/ExtractButton.tsx";
import { words as titleWords } from "../../titles/words.ts";
import { words } from "./words.ts";

const typingPauseMs = 250;
const matchesMax = 5;
/** The search accepts 200 bytes, and a Chinese character takes 3. */
const charactersMax = 66;

/** Finds a title while the user types, and downloads its extract for the chosen date. */
export function ExtractSearch({ nowMs }: { nowMs: number }) {
  const say = words();
  const [typed, setTyped] = useState("");
  const [search, setSearch] = useState("");
  const [date, setDate] = useState(isoDay(nowMs));
  useEffect(() => {
    const timer = setTimeout(setSearch, typingPauseMs, typed.trim());
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <Section title={say.extract}>
      <p class="quiet">{say.extractSummary}</p>
      <FilterBar>
        <Field label={say.search}>
          <TextInput size={36} maxLength={charactersMax} value={typed} onText={setTyped} />
        </Field>
        <DateField value={date} nowMs={nowMs} onChange={setDate} />
      </FilterBar>
      {search && <Matches search={search} date={date} disabled={endOfDay(date, nowMs) === undefined} />}
    </Section>
  );
}

function Matches({ search, ...extract }: { search: string; date: string; disabled: boolean }) {
  const say = words();
  const titles = useLoaded(
    async (signal) => {
      const query = new URLSearchParams({ q: search, kind: "asset,product" });
      const { found } = await ask<SearchAnswer>(`/v1/search?${query}`, { signal });
      return found.filter(({ kind }) => kind === "asset" || kind === "product");
    },
    [search],
  );
  return (
    <Answer of={titles} isPart>
      {(found) => (
        <>
          {found.slice(0, matchesMax).map(({ id, title = id, name = "", certificate, status }) => (
            <div key={id} class="spread">
              <div>
                <UserText text={title} href={to("title", id, { at: extract.date })} />{" "}
                <LiveStatus subject={titleSubject(id)} status={status} />
                <div class="quiet">
                  {certificate && `${certificate} · `}
                  {say.applicant}
                  <UserText text={name} />
                </div>
              </div>
              {certificate && <ExtractButton id={id} certificate={certificate} {...extract} />}
            </div>
          ))}
          {found.length > 0 && <p class="quiet">{titleWords().extractHint}</p>}
          {found.length === 0 && <p role="status">{say.noMatch}</p>}
          {found.length > matchesMax && <p class="quiet">{say.moreMatches(matchesMax)}</p>}
        </>
      )}
    </Answer>
  );
}
