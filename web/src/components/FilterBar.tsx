import type { ComponentChildren } from "preact";
import { Field } from "./Field.tsx";

/** A row of fields and buttons that select the data below it. */
export function FilterBar({ children }: { children: ComponentChildren }) {
  return <div class="row filter-bar">{children}</div>;
}

interface SelectProps<Value> {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly (readonly [value: Value, text: string])[];
  readonly onChange: (value: Value) => void;
}

export function Select<Value extends string>({ label, value, options, onChange }: SelectProps<Value>) {
  return (
    <Field label={label}>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value as Value)}>
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}
