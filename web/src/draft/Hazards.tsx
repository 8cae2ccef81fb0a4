import type { Hazard } from "circula";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Field } from "../components/Field.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { Refusal } from "./Refusal.tsx";
import type { ProvenState } from "./review/proven.ts";
import { words } from "./words.ts";

interface Props {
  readonly hazards: readonly Hazard[];
  readonly state: ProvenState;
  /** Replaces the children until the user has typed the name of every hazard. */
  readonly blocked: ComponentChildren;
  readonly children: ComponentChildren;
}

export function UnlessHazardous({ hazards, state, blocked, children }: Props) {
  const [typed, setTyped] = useState("");
  if (hazards.length === 0) return <>{children}</>;
  const say = words().hazard;
  const names = [...new Set(hazards.map(({ name }) => name))];
  const distinct = new Map(hazards.map((hazard) => [hazard.detail, hazard]));
  return (
    <>
      {Array.from(distinct, ([detail, hazard]) => (
        <Refusal key={detail} code="E_HAZARD" {...hazard} state={state} />
      ))}
      <Disclosure title={say.exception}>
        <Field label={say.name} hint={say.nameHint(names.join(" "))}>
          <input autocomplete="off" value={typed} onInput={(event) => setTyped(event.currentTarget.value)} />
        </Field>
      </Disclosure>
      {names.every((name) => typed.split(/\s+/).includes(name)) ? children : blocked}
    </>
  );
}
