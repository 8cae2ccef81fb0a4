import { useId } from "preact/hooks";
import { Option } from "../components/Form.tsx";
import { type Audience, isPrivate } from "./fields.ts";
import { words } from "./words.ts";

/** Empty for a document of a private object. */
export function AudienceChoice({ value, onChange }: { value: Audience; onChange: (to: Audience) => void }) {
  const group = useId();
  const say = words();
  if (isPrivate(value)) return null;
  return (
    <fieldset>
      <legend>{say.whoOpens}</legend>
      {(["anybody", "restricted"] as const).map((audience) => (
        <Option key={audience} group={group} checked={audience === value} onChange={() => onChange(audience)}>
          {say.audiences[audience]}
        </Option>
      ))}
    </fieldset>
  );
}
