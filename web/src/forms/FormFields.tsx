import { currencyDecimals } from "circula/internal";
import { Plus, X } from "lucide-preact";
import { type ComponentChildren, Fragment, type RenderableProps } from "preact";
import { useRef, useState } from "preact/hooks";
import { count, currencyUnit } from "../amount.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Field, FieldError } from "../components/Field.tsx";
import { Select } from "../components/FilterBar.tsx";
import { Option } from "../components/Form.tsx";
import { Disclosure } from "../components/Layout.tsx";
import { useHasPortal } from "../documents/with_portal.tsx";
import { words as documentWords } from "../documents/words.ts";
import { optionLabel } from "../ledger/labels/labels.ts";
import { useLoaded } from "../loaded.ts";
import { words as sampleWords } from "../sample/words.ts";
import { Control } from "./controls/Control.tsx";
import { currencyOf, selectedObject, statedCurrency } from "./lookup.ts";
import type { Errors, Input, InputSet, Value, Values } from "./model.ts";
import { singleLine } from "./read_text.ts";
import {
  activeInputs,
  alternativesOf,
  currentValue,
  isBlank,
  isGroup,
  itemsOf,
  selectorOf,
} from "./values.ts";
import { words } from "./words.ts";

const maxItems = 64;

interface Props {
  readonly spec: InputSet;
  readonly values: Values;
  readonly errors: Errors;
  readonly onChange: (values: Values) => void;
  /** Set if the initial values are the page's own defaults, so that "More options" can stay closed. */
  readonly startsCollapsed?: boolean;
}

interface Context {
  readonly startsCollapsed: boolean;
  readonly by: string;
  readonly currency: string | undefined;
  readonly errors: Errors;
  /** Undefined until it is known. */
  readonly hasPortal: boolean | undefined;
}

const errorWithin = (errors: Errors, position: string) =>
  Object.entries(errors).find(([key]) => `${key}.`.startsWith(`${position}.`))?.[1];

/** The inputs of a form, for use inside a <Form>. */
export function FormFields({ spec, values: entered, errors, onChange, startsCollapsed = false }: Props) {
  const values = { ...entered, ...spec.fixed };
  const ofObject = useLoaded(() => currencyOf(spec, values), [selectedObject(spec, values)]).value;
  const context = {
    by: spec.by,
    currency: statedCurrency(spec, values) ?? ofObject,
    errors,
    startsCollapsed,
    hasPortal: useHasPortal(),
  };
  const hidden = spec.inputs.filter((input) => input.hidden && errorWithin(errors, input.path));
  return (
    <>
      <Group inputs={spec.inputs} values={values} prefix="" context={context} onChange={onChange} />
      {hidden.map(({ path, caption }) => (
        <Banner key={path} tone="down" title={caption}>
          {errorWithin(errors, path)}
        </Banner>
      ))}
      {errors[""] && <Banner tone="down">{errors[""]}</Banner>}
    </>
  );
}

interface GroupProps extends Pick<Props, "values" | "onChange"> {
  readonly inputs: readonly Input[];
  readonly prefix: string;
  readonly context: Context;
}

function Group({ inputs, values, prefix, context, onChange }: GroupProps) {
  // An assistant reports late, and must not undo the edits made in the meantime.
  const latest = useRef({ values, onChange });
  latest.current = { values, onChange };
  const change = (changes: Values) => latest.current.onChange({ ...latest.current.values, ...changes });
  const shown = activeInputs(inputs, values).filter(({ hidden }) => !hidden);
  const main = [
    ...new Set([
      ...shown.filter(({ oneof }) => oneof),
      ...shown.filter((input) => (input.required || input.prominent) && !input.isRoutine),
    ]),
  ];
  const more = shown.filter((input) => !main.includes(input));
  // Initial values can come from a link, so they are never tucked away.
  const [startsOpen] = useState(
    !prefix && !context.startsCollapsed && more.some(({ path }) => !isBlank(values[path])),
  );
  const render = (input: Input) => {
    const { path, oneof, Assistant } = input;
    const options = alternativesOf(input, inputs)
      .filter(({ hidden }) => !hidden)
      .map((one) => [one.path, one.caption] as const);
    const Entry = input.repeated ? List : Single;
    return (
      <Fragment key={oneof ?? path}>
        {options.length > 1 && (
          <Select
            label={words().type}
            value={path}
            options={options}
            onChange={(to) => change({ [selectorOf(input)]: to })}
          />
        )}
        {Assistant && <Assistant by={context.by} path={path} values={values} onFill={change} />}
        <Entry
          key={path}
          input={input}
          value={currentValue(input, values, context.by)}
          siblings={values}
          position={prefix + path}
          context={context}
          onChange={(value) => change({ [path]: value })}
        />
      </Fragment>
    );
  };
  if ((main.length === 0 && !context.startsCollapsed) || more.length < 2)
    return <>{[...main, ...more].map(render)}</>;
  return (
    <>
      {main.map(render)}
      <Disclosure title={words().more} open={startsOpen}>
        {more.map(render)}
      </Disclosure>
    </>
  );
}

interface EntryProps {
  readonly input: Input;
  readonly value: Value;
  readonly siblings: Values;
  readonly position: string;
  readonly context: Context;
  readonly onChange: (value: Value) => void;
  /** The button that removes an item from its list. */
  readonly remove?: ComponentChildren;
}

function Single({ input, value, siblings, position, context, onChange, remove }: EntryProps) {
  const { kind, caption } = input;
  const error = context.errors[position];
  if (kind === "flag")
    return (
      <Option checked={value === true || value === "true"} onChange={onChange}>
        {caption}
        {input.hint && <div class="quiet">{input.hint}</div>}
      </Option>
    );
  if (kind === "group") {
    const members = (
      <Group
        inputs={input.members}
        values={isGroup(value) ? value : {}}
        prefix={`${position}.`}
        context={context}
        onChange={onChange}
      />
    );
    if (input.oneof) return members;
    if (!input.repeated)
      return (
        <Fieldset input={input} error={error} context={context}>
          <div class="field-group stack">{members}</div>
        </Fieldset>
      );
    return (
      <fieldset class="field-group" aria-label={caption} aria-invalid={Boolean(error)} tabIndex={-1}>
        <div class="stack">{members}</div>
        <FieldError>{error}</FieldError>
        {remove}
      </fieldset>
    );
  }
  const unit =
    kind === "ppm" ? "%" : (kind === "amount" || kind === "unit_price") && unitOf(context.currency);
  const notes = input.repeated
    ? { label: <span class="visually-hidden">{caption}</span> }
    : {
        label: caption,
        hint: isFlattened(input, value)
          ? `${hintOf(input, context)} ${words().flattened}`
          : hintOf(input, context),
        optional: !(input.required || input.default || input.defaultsToAuthor),
      };
  return (
    <Field {...notes} error={error}>
      <Control input={input} value={value} siblings={siblings} by={context.by} onChange={onChange} />
      {unit && <span class="quiet">{unit}</span>}
      {remove}
    </Field>
  );
}

function List(props: EntryProps) {
  const { input, value, position, context, onChange } = props;
  // Items have no identity, so a removal resets the state of their controls.
  const [removals, setRemovals] = useState(0);
  const items = itemsOf(input, value);
  const say = words();
  const checkbox = (choice: string) => (
    <Option
      key={choice}
      checked={items.includes(choice)}
      onChange={(isOn) => onChange(isOn ? [...items, choice] : items.filter((item) => item !== choice))}
    >
      {optionLabel(input.path, choice)}
    </Option>
  );
  const row = (item: Value, at: number) => {
    const caption = `${input.caption} ${at + 1}`;
    const remove = () => {
      setRemovals(removals + 1);
      onChange(items.toSpliced(at, 1));
    };
    return (
      <Single
        {...props}
        key={`${removals} ${at}`}
        input={{ ...input, caption }}
        value={item}
        position={`${position}.${at}`}
        onChange={(next) => onChange(items.with(at, next))}
        remove={
          (items.length > 1 || !input.required) && (
            <Button kind="link" icon={X} label={say.remove(caption)} onClick={remove} />
          )
        }
      />
    );
  };
  return (
    <Fieldset input={input} error={context.errors[position]} context={context}>
      {input.kind === "choice" ? (
        <div class="options">{input.choices.map(checkbox)}</div>
      ) : (
        <>
          {items.map(row)}
          <Button
            kind="link"
            icon={Plus}
            label={say.addTo(input.caption)}
            disabled={items.length >= maxItems}
            onClick={() => onChange([...items, undefined])}
          >
            {say.add}
          </Button>
        </>
      )}
    </Fieldset>
  );
}

type FieldsetProps = Pick<EntryProps, "input" | "context"> & { error: string | undefined };

function Fieldset({ input, error, context, children }: RenderableProps<FieldsetProps>) {
  const hint = hintOf(input, context);
  return (
    <fieldset aria-invalid={Boolean(error)} tabIndex={-1}>
      <legend>{input.caption}</legend>
      {hint && <p class="quiet">{hint}</p>}
      {children}
      <FieldError>{error}</FieldError>
    </fieldset>
  );
}

const isFlattened = ({ kind, format }: Input, value: Value) =>
  (kind === "text" || kind === "name") &&
  !format &&
  typeof value === "string" &&
  singleLine(value) !== value.trim();

/** The decimal places of a currency that the members have added are not known here. */
const unitOf = (currency = "") =>
  currency.length !== 3 || Object.hasOwn(currencyDecimals, currency)
    ? currencyUnit(currency)
    : words().minorUnits(currency);

const hintOf = (input: Input, { hasPortal }: Context) =>
  [input.hint, !input.source && formatHint(input, hasPortal)].filter(Boolean).join(" ");

function formatHint(input: Input, hasPortal: boolean | undefined): string | undefined {
  const { kind, limit, audience } = input;
  const say = words();
  if (input.isSample && hasPortal !== false) return hasPortal && sampleWords().hint;
  if (audience && hasPortal !== false) return hasPortal && documentWords().uploadHint[audience];
  if (kind === "digest") return say.fileHint;
  if (kind === "reference" || kind === "address") return say.referenceHint;
  if (input.kind === "time")
    return input.withTime ? say.timeHint : input.exclusive ? say.inclusiveHint : undefined;
  if (!limit || kind === "choice") return undefined;
  return limit.unit === "bytes"
    ? say.byteLimit(count(limit.most), count(Math.floor(limit.most / 3)))
    : say.characterLimit(count(limit.most));
}
