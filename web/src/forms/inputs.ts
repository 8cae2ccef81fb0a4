// An input is one of the SDK's field definitions, with everything needed to display and validate it.
import { type FormField, fieldsOf } from "circula";
import { textLimits } from "circula/internal";
import { bySuffix, fieldLabel, suffixesOf } from "../ledger/labels/labels.ts";
import type { Input, Source, Traits } from "./model.ts";
import { objects, organisations } from "./sources.ts";
import { optionalFields, traits } from "./traits.ts";
import { words } from "./words.ts";

/** `parent` is the path of the containing message, starting with the name of the record body. */
export function inputOf(parent: string, field: FormField): Input {
  const place = `${parent}.${field.path}`;
  const isOptional = field.kind === "flag" || suffixesOf(place).some((suffix) => optionalFields.has(suffix));
  const input = {
    required: !field.option && !isOptional,
    ...field,
    caption: fieldLabel(parent, field),
    hint: bySuffix(words().hints, place),
    members: field.kind === "group" ? fieldsOf(field.type).map((member) => inputOf(place, member)) : [],
    ...(field.kind === "group" && field.oneof ? {} : bySuffix(traits, place)),
    ...limitAt(place),
  } as Input;
  return { source: defaultSource(input), ...input };
}

/** An input that is not a field of a record. */
export function customInput(path: string, caption: string, definition: Partial<Input>): Input {
  const input = { kind: "text", path, caption, repeated: false, members: [], ...definition } as Input;
  return { source: defaultSource(input), ...input };
}

function defaultSource(input: Input): Source | undefined {
  if (input.kind === "object") return objects(...input.objects);
  return input.kind === "organisation" ? organisations() : undefined;
}

function limitAt(place: string): Traits {
  const [body = "", ...path] = place.split(".");
  const most = textLimits[body]?.[path.join(".")];
  return most ? { limit: { most: Math.abs(most), unit: most > 0 ? "bytes" : "characters" } } : {};
}
