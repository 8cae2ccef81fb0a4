import { choicesOf, DeliveryMode, LicenceAct, RefusalReason, type Shape } from "circula";
import { publicSubjects } from "../../ledger/public_subjects.ts";
import { choiceWord } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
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
      return <Options name={name} values={choicesOf(DeliveryMode)} />;
    case "refusal":
      return <Options name={name} values={choicesOf(RefusalReason)} />;
    case "arbitrator":
      return <Arbitrators name={name} />;
    default:
      return <input name={name} required maxLength={mostCharacters} defaultValue={initial} />;
  }
}

function Options({ name, values }: { name: string; values: readonly string[] }) {
  return (
    <select name={name}>
      {values.map((value) => (
        <option key={value} value={value}>
          {choiceWord(value)}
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
      {choicesOf(LicenceAct).map((act) => (
        <label key={act} class="choice">
          <input type="checkbox" name={name} value={act} defaultChecked={chosen.includes(act)} />{" "}
          {choiceWord(act)}
        </label>
      ))}
    </fieldset>
  );
}
