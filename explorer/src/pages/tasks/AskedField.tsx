import type { Shape } from "circula";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { useLoaded } from "../../loaded.ts";
import { words as dealWords } from "../deal/words.ts";
import type { Ask } from "./choice.ts";
import { words } from "./words.ts";

const mostCharacters = 200;

/** The input that fits what is asked. */
export function AskedField({ ask: { name, kind, initial } }: { ask: Ask }) {
  switch (kind) {
    case "file":
      return <input type="file" name={name} required />;
    case "day":
      return <input type="date" name={name} required />;
    case "percent":
      return (
        <input type="number" name={name} min="0" max="100" step="0.01" required defaultValue={initial} />
      );
    case "number":
      return <input type="number" name={name} min="1" max="90" required defaultValue={initial} />;
    case "mode":
      return <Options name={name} texts={dealWords().modes} />;
    case "refusal":
      return <Options name={name} texts={words().refusals} />;
    case "arbitrator":
      return <Arbitrators name={name} />;
    default:
      return <input name={name} required maxLength={mostCharacters} defaultValue={initial} />;
  }
}

function Options({ name, texts }: { name: string; texts: Readonly<Record<string, string>> }) {
  return (
    <select name={name}>
      {Object.entries(texts).map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

function Arbitrators({ name }: { name: string }) {
  const organisations = useLoaded((signal) => publicSubjects<Shape<"OrgState">>("org/", signal), []);
  const arbitrators = (organisations.value ?? []).filter(({ fields }) =>
    fields.kinds?.includes("arbitrator"),
  );
  return (
    <select name={name} required>
      {arbitrators.map(({ id, fields }) => (
        <option key={id} value={id}>
          {fields.profile?.name ?? id}
        </option>
      ))}
    </select>
  );
}

/** Several of them can be chosen. */
export function ActsField({ ask: { name, initial = "" } }: { ask: Ask }) {
  const chosen = initial.split(",");
  return (
    <fieldset>
      <legend>{words().asks[name]}</legend>
      {Object.entries(dealWords().licenceActs).map(([act, text]) => (
        <label key={act} class="choice">
          <input type="checkbox" name={name} value={act} defaultChecked={chosen.includes(act)} /> {text}
        </label>
      ))}
    </fieldset>
  );
}
