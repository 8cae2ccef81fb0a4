import type { ControlProps } from "../../components/Field.tsx";
import { optionLabel } from "../../ledger/labels/labels.ts";
import { isoMoment } from "../../time.ts";
import type { Input, Value, Values } from "../model.ts";
import { dependenciesOf } from "../sources.ts";
import { textOf } from "../values.ts";
import { words } from "../words.ts";
import { FileControl } from "./FileControl.tsx";
import { Picker } from "./Picker.tsx";
import { ReasonControl } from "./ReasonControl.tsx";
import { SampleControl } from "./SampleControl.tsx";

interface Props extends ControlProps {
  readonly input: Input;
  readonly value: Value;
  readonly siblings: Values;
  readonly by: string;
  readonly onChange: (value: Value) => void;
}

/** Above every field's limit, so that a long paste gets an error instead of being cut silently. */
const maxLength = 10_000;
const incomplete = "incomplete";

/** The control for one value that is neither a group nor a flag. */
export function Control({ input, value, siblings, by, onChange, ...control }: Props) {
  const { kind, source } = input;
  const text = textOf(value);
  const common = {
    ...control,
    value: text,
    onInput: (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value),
  };
  if (source)
    return (
      <Picker
        {...control}
        {...{ source, by, onChange }}
        dependencies={dependenciesOf(source, siblings)}
        optional={!input.required}
        value={text}
      />
    );
  if (input.isSample)
    return <SampleControl {...control} {...{ value, onChange }} audience={input.audience} />;
  if (input.path === "findings")
    return <ReasonControl {...control} {...{ value, onChange }} audience={input.audience} />;
  if (kind === "digest" || input.file)
    return (
      <FileControl
        {...control}
        value={value}
        onChange={onChange}
        audience={input.audience}
        offersSalt={input.file === "new salt"}
        saltName={input.saltName}
        salted={siblings[input.salts ?? ""]}
      />
    );
  if (input.kind === "choice")
    return (
      <select {...common}>
        {!input.default && <option value="">{input.required ? words().choose : words().none}</option>}
        {input.choices.map((choice) => (
          <option key={choice} value={choice}>
            {optionLabel(input.path, choice)}
          </option>
        ))}
      </select>
    );
  if (input.kind === "time") {
    const shown = text === incomplete ? "" : localTime(text, input.exclusive, input.withTime);
    // A partly typed date has no value and fires no input event. It must not pass as an empty field.
    const update = ({ currentTarget: box }: { currentTarget: HTMLInputElement }) => {
      if (box.validity.badInput) onChange(incomplete);
      else if (box.value !== shown || !shown) onChange(box.value);
    };
    const type = input.withTime
      ? ({ type: "datetime-local", step: 1, max: "9998-12-31T00:00" } as const)
      : ({ type: "date", max: "9998-12-31" } as const);
    return <input {...control} {...type} value={shown} onInput={update} onKeyUp={update} />;
  }
  if (kind === "amount" || kind === "unit_price" || kind === "ppm" || kind === "number")
    return (
      <input {...common} type="text" inputMode={kind === "number" ? "numeric" : "decimal"} maxLength={40} />
    );
  if ((input.limit?.most ?? 0) > 300 && !input.repeated)
    return <textarea {...common} rows={3} maxLength={maxLength} />;
  return <input {...common} type="text" autocomplete="off" maxLength={maxLength} />;
}

/** Prefilled times are exact and have a time zone, which date controls do not accept. */
function localTime(text: string, isEnd: boolean, withTime = false): string {
  const ms = /T.*[Z+-]/.test(text) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(ms)) return text;
  return withTime ? isoMoment(ms).slice(0, 19) : isoMoment(isEnd ? ms - 1 : ms).slice(0, 10);
}
