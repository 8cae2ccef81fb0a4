// Describes the fields of any record body, subject or effect, for forms and object pages.
import type { ObjectKind } from "../values/object_id.ts";
import { type DocumentLanguage, fieldWord, isExclusiveEnd, wordOr } from "../values/words.ts";
import type { Field, MessageType } from "../wire/message.ts";
import { bytesForm, timeName } from "../wire/view_field.ts";
import { choicesOf } from "./choices.ts";

export type Bilingual = Readonly<Record<DocumentLanguage, string>>;

export type TextKind = "text" | "name" | "organisation" | "currency" | "reference" | "address";

type ValueKind =
  | { kind: TextKind | "number" | "amount" | "unit_price" | "ppm" | "flag" | "hex" }
  | { kind: "time"; exclusive: boolean }
  | { kind: "choice"; choices: readonly string[] }
  | { kind: "object"; objects: readonly ObjectKind[] }
  | { kind: "group" | "digest"; type: MessageType<object> };

/** At most one of the fields with the same `oneof` may be set. */
export type FieldDefinition = Readonly<
  ValueKind & { path: string; label: Bilingual; repeated: boolean; oneof: string | undefined }
>;

const definitions = new WeakMap<MessageType<object>, readonly FieldDefinition[]>();

export function fieldsOf(type: MessageType<object>): FieldDefinition[] {
  const fields = definitions.get(type) ?? defineFields(type);
  definitions.set(type, fields);
  return [...fields];
}

function defineFields(type: MessageType<object>): FieldDefinition[] {
  return type.fields.map((field) => {
    const value = valueKind(type, field);
    const name = field.name.replace(value.kind === "time" ? /_m?s$/ : /_(minor|micros|ppm)$/, "");
    const label = { en: fieldWord("en", name), zh: fieldWord("zh", name) };
    return { ...value, path: field.name, label, repeated: field.repeated ?? false, oneof: field.oneof };
  });
}

function valueKind(type: MessageType<object>, field: Field): ValueKind {
  const { name } = field;
  if (field.type === "message")
    return { kind: field.of().name === "DataDigest" ? "digest" : "group", type: field.of() };
  if (field.type === "enum") return { kind: "choice", choices: choicesOf(field.values) };
  if (field.type === "bool") return { kind: "flag" };
  if (field.type === "string")
    return { kind: name === "currency" ? name : name === "oid" ? "organisation" : "text" };
  if (field.type === "bytes") {
    const { object, either } = bytesForm(type, field);
    return object ? { kind: "object", objects: either ? ["asset", "product"] : [object] } : { kind: "hex" };
  }
  const time = timeName(type, field);
  // words.json lists a duration with its unit (latency_ms), and a point in time without it.
  if (time && !wordOr("zh", "fields", name, ""))
    return { kind: "time", exclusive: name.endsWith("_s") && isExclusiveEnd(time) };
  if (name.endsWith("_micros")) return { kind: "unit_price" };
  return { kind: name.endsWith("_minor") ? "amount" : name.endsWith("ppm") ? "ppm" : "number" };
}
