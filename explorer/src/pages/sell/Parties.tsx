import { useState } from "preact/hooks";
import { ask } from "../../api.ts";
import type { SearchAnswer } from "../../api_types.ts";
import { Field, FieldError } from "../../components/Field.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { useLoaded } from "../../loaded.ts";
import type { Form, Mistakes, Party } from "./terms.ts";
import { words } from "./words.ts";

interface Props {
  readonly form: Form;
  readonly fill: (change: Partial<Form>) => void;
  readonly mistakes: Mistakes;
}

const mostParties = 16;

/** Terms for a product whose income is shared by no agreement yet. */
export function Parties({ form: { fee, parties }, fill, mistakes }: Props) {
  const say = words();
  const change = (at: number, next: Partial<Party>) =>
    fill({ parties: parties.map((party, place) => (place === at ? { ...party, ...next } : party)) });
  return (
    <>
      <p class="quiet">{say.notAgreed}</p>
      <Field label={say.fee} error={mistakes.fee}>
        <input
          inputMode="decimal"
          class="percent"
          value={fee}
          onInput={({ currentTarget }) => fill({ fee: currentTarget.value })}
        />
      </Field>
      <fieldset>
        <legend>{say.rest}</legend>
        {parties.map(({ oid, percent }, at) => (
          <div class="party" key={at}>
            {oid ? (
              <Organisation oid={oid} />
            ) : (
              <PartySearch choose={(found) => change(at, { oid: found })} />
            )}
            <input
              inputMode="decimal"
              class="percent"
              aria-label={say.percent(at + 1)}
              value={percent}
              onInput={({ currentTarget }) => change(at, { percent: currentTarget.value })}
            />
            <span aria-hidden="true">%</span>
            {parties.length > 1 && (
              <button
                type="button"
                onClick={() => fill({ parties: parties.filter((_, place) => place !== at) })}
              >
                {say.remove}
              </button>
            )}
          </div>
        ))}
        <FieldError>{mistakes.parties}</FieldError>
        {parties.length < mostParties && (
          <button type="button" onClick={() => fill({ parties: [...parties, { oid: "", percent: "" }] })}>
            {say.addParty}
          </button>
        )}
      </fieldset>
    </>
  );
}

function PartySearch({ choose }: { choose: (oid: string) => void }) {
  const [text, setText] = useState("");
  const say = words();
  const found = useLoaded(
    async (signal) => {
      if (!text.trim()) return [];
      const query = new URLSearchParams({ q: text.trim(), limit: "20" });
      const answer = await ask<SearchAnswer>(`/v1/search?${query}`, { signal });
      return answer.found.filter(({ kind }) => kind === "org");
    },
    [text],
  ).value;
  return (
    <span class="party-search">
      <input
        aria-label={say.party}
        placeholder={say.party}
        value={text}
        onInput={({ currentTarget }) => setText(currentTarget.value)}
      />
      {text.trim() && found?.length === 0 && <span class="quiet">{say.noSuchParty}</span>}
      {found?.map(({ id, name = id }) => (
        <button key={id} type="button" title={id} onClick={() => choose(id)}>
          <UserText text={name} />
        </button>
      ))}
    </span>
  );
}
