// The state of a form: its values as typed, keyed by the path of each input.

import type { Json, JsonObject } from "circula";
import { isJsonObject, plainAmount, unitPriceText } from "circula/internal";
import type { Audience } from "../documents/fields.ts";
import { isoMoment } from "../time.ts";
import type { Errors, Input, Value, Values } from "./model.ts";

export const isGroup = (value: Value): value is Values =>
  typeof value === "object" && !Array.isArray(value) && !(value instanceof File);

/** The audience that the user has selected for a chosen document. */
export const audiences = new WeakMap<File, Audience>();

export const textOf = (value: Value) => (typeof value === "string" ? value : "");

export function isBlank(value: Value): boolean {
  if (typeof value === "object") return !(value instanceof File) && Object.values(value).every(isBlank);
  return value !== true && !textOf(value).trim();
}

export function currentValue(input: Input, values: Values, by: string): Value {
  const fallback = input.defaultsToAuthor ? by : input.default;
  return values[input.path] ?? (input.repeated ? fallback?.split(",") : fallback);
}

/** Drops the errors of the inputs that have changed. */
export function remainingErrors(errors: Errors, before: Values, after: Values): Errors {
  const changed = Object.keys(after).filter((path) => after[path] !== before[path]);
  const isStale = (position: string) => changed.some((path) => `${position}.`.startsWith(`${path}.`));
  return Object.fromEntries(Object.entries(errors).filter(([position]) => !isStale(position)));
}

/** A required list always has a first item to fill in. */
export function itemsOf(input: Input, value: Value): readonly Value[] {
  const items = Array.isArray(value) ? value : isBlank(value) ? [] : [value];
  return items.length === 0 && input.required && input.kind !== "choice" ? [undefined] : items;
}

/** The key under which the selected member of a oneof is stored. */
export const selectorOf = ({ oneof }: Input) => `?${oneof}`;

export const alternativesOf = (input: Input, siblings: readonly Input[]) =>
  input.oneof ? siblings.filter(({ oneof }) => oneof === input.oneof) : [input];

/** Omits unselected members of oneofs, and inputs whose condition does not hold. */
export function activeInputs(inputs: readonly Input[], values: Values): Input[] {
  return inputs.filter((input) => {
    const members = alternativesOf(input, inputs);
    const selected =
      members.find(({ path }) => path === values[selectorOf(input)]) ??
      members.find(({ path }) => values[path] !== undefined) ??
      members.find(({ path }) => path === "split") ?? // the only step that every agreement has
      members[0];
    return input === selected && (input.when?.(values) ?? true);
  });
}

/** The labels, and the texts or file names, of the inputs that enter a record only as digests. */
export const typedReferences = (inputs: readonly Input[], values: Values) =>
  activeInputs(inputs, values).flatMap(({ kind, hidden, source, path, caption }) => {
    const value = values[path];
    const text = value instanceof File ? value.name : kind === "reference" && !source && textOf(value).trim();
    return text && !hidden ? [[caption, text] as const] : [];
  });

/** The values that reproduce a message in the API's JSON view. */
export function valuesFromView(inputs: readonly Input[], view: JsonObject, currency: string): Values {
  const typed = (input: Input, json: Json): Value => {
    if (Array.isArray(json)) return json.map((item) => typed(input, item));
    if (isJsonObject(json))
      return input.kind === "group" ? valuesFromView(input.members, json, currency) : (json as Values);
    if (typeof json === "boolean") return json;
    const text = String(json);
    if (input.kind === "choice") return input.choices.includes(text) ? text : "";
    if (input.kind === "unit_price") return unitPriceText(BigInt(text), currency).replaceAll(/,| .*/g, "");
    if (text === "0" && input.kind !== "text" && input.kind !== "name") return "";
    if (input.kind === "amount") return plainAmount(BigInt(text), currency);
    if (input.kind === "ppm") return String(Number(text) / 10_000);
    return input.kind === "time" ? isoMoment(input.path.endsWith("_ms") ? text : `${text}000`) : text;
  };
  const member = (json: Json | undefined, name: string) =>
    json && isJsonObject(json) ? json[name] : undefined;
  return Object.fromEntries(
    inputs.flatMap((input) => {
      const json = input.path.split(".").reduce(member, view);
      return json === undefined ? [] : [[input.path, typed(input, json)]];
    }),
  );
}
