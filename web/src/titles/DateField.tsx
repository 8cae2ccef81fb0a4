import { Field } from "../components/Field.tsx";
import { day, isoDay } from "../time.ts";
import { endOfDay } from "./day.ts";
import { words } from "./words.ts";

interface Props {
  readonly value: string;
  readonly nowMs: number;
  /** The date is empty while it is incomplete. */
  readonly onChange: (date: string) => void;
}

/** The date of a register entry or an extract. */
export function DateField({ value, nowMs, onChange }: Props) {
  const say = words();
  return (
    <Field
      label={say.asOf}
      error={endOfDay(value, nowMs) === undefined ? say.badDate(day(nowMs)) : undefined}
    >
      <input
        type="date"
        max={isoDay(nowMs)}
        value={value}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
    </Field>
  );
}
