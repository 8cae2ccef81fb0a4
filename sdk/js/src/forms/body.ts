// Builds a record body from the values of a form. Nothing here depends on the record type.
import { DataDigest } from "../generated/messages.ts";
import { parseAmount } from "../values/amount.ts";
import { checkOrganisationCode } from "../values/organisation_code.ts";
import { LedgerError } from "../values/problem.ts";
import { addressDigest, referenceDigest } from "../values/reference.ts";
import { parseTime } from "../values/time.ts";
import { parseUnitPrice } from "../values/unit_price.ts";
import { isJsonObject, type Json, type JsonObject } from "../wire/json_text.ts";
import { fromView, toView } from "../wire/view.ts";
import { fieldsOf } from "./fields.ts";
import type { FormField, RecordForm } from "./form.ts";

export interface FormContext {
  /** The author's organisation code, for fields with `defaultsToAuthor`. */
  readonly author?: string | undefined;
  /** The currency of amounts if the form has none, such as that of the contract being settled. */
  readonly currency?: string | undefined;
}

/** `values` is keyed by each field's `path`. Throws a LedgerError whose `field` is the path of the invalid value. */
export function bodyFromForm(form: RecordForm, values: JsonObject, context: FormContext = {}): object {
  const body = readGroup(form.fields, values, context);
  if (form.operation) objectAt(body, form.operation.split("."));
  return fromView(form.body, body);
}

function objectAt(object: JsonObject, [name, ...rest]: string[]): JsonObject {
  if (!name) return object;
  object[name] ??= {};
  return objectAt(object[name] as JsonObject, rest);
}

function readGroup(fields: readonly FormField[], values: JsonObject, outer: FormContext): JsonObject {
  const unknown = Object.keys(values).find((key) => !fields.some(({ path }) => path === key));
  if (unknown !== undefined) throw new LedgerError("E_USAGE", "the form has no such field", unknown);
  const entered = (field: FormField): Json[] => {
    const given = [values[field.path] ?? []].flat().filter((value) => value !== "");
    const fallback = field.defaultsToAuthor ? outer.author : field.default;
    return given.length > 0 ? given : (fallback?.split(",") ?? []);
  };
  const [currency] = fields.filter(({ kind }) => kind === "currency").flatMap(entered);
  const context = typeof currency === "string" ? { ...outer, currency } : outer;
  const group: JsonObject = {};
  for (const field of fields) {
    const { path, repeated } = field;
    const list = entered(field).map((value, at) =>
      within(repeated ? `${path}[${at}]` : path, () => readValue(field, value, context)),
    );
    if (list.length > 1 && !repeated) throw new LedgerError("E_USAGE", "only one value is allowed", path);
    const [first] = list;
    const names = path.split(".");
    const name = names.pop() ?? path;
    if (first !== undefined) objectAt(group, names)[name] = repeated ? inLedgerOrder(field, list) : first;
    else if (field.required || field.defaultsToAuthor)
      throw new LedgerError("E_USAGE", "a value is required", path);
  }
  return group;
}

function within(path: string, read: () => Json): Json {
  try {
    return read();
  } catch (fault) {
    if (!(fault instanceof LedgerError)) throw fault;
    throw new LedgerError(fault.code, fault.detail, fault.field ? `${path}.${fault.field}` : path);
  }
}

/** fromView() validates the values that are passed through. */
function readValue(field: FormField, value: Json, context: FormContext): Json {
  const { kind } = field;
  if (field.kind === "group" && isJsonObject(value)) return readGroup(fieldsOf(field.type), value, context);
  if (field.kind === "time" && field.exclusive && isJsonObject(value)) return endAfter(value);
  const isMoney = kind === "amount" || kind === "unit_price";
  if (isMoney && typeof value === "number")
    throw new LedgerError(
      "E_USAGE",
      `${value} is a number; use text for major units, or a bigint for minor units`,
    );
  if (typeof value !== "string") return value;
  if (field.kind === "choice" && !field.choices.includes(value))
    throw new LedgerError("E_USAGE", `unknown value "${value}"; choose from ${field.choices.join(", ")}`);
  if (kind === "name") return value.replaceAll(/[\p{Zs}\t-\r]+/gu, " ").replaceAll(/^ | $/g, "");
  if (kind === "organisation") return checkOrganisationCode(value);
  if (kind === "reference") return toView(DataDigest, referenceDigest(value));
  if (kind === "address") return toView(DataDigest, addressDigest(value));
  if (kind === "time") return parseTime(value) * (field.path.endsWith("_ms") ? 1000n : 1n);
  if (!isMoney) return value;
  if (!context.currency) throw new LedgerError("E_USAGE", "the amount requires a currency");
  return (kind === "amount" ? parseAmount : parseUnitPrice)(value, context.currency);
}

function endAfter({ through: lastDay }: JsonObject): bigint {
  if (typeof lastDay !== "string" || lastDay.includes("T"))
    throw new LedgerError("E_USAGE", 'expected the last day, such as { through: "2030-12-31" }');
  return parseTime(lastDay) + 86_400n;
}

/** Groups sort by their first field, and object ids without their prefix. */
function inLedgerOrder(field: FormField, list: Json[]): Json[] {
  if (field.kind === "choice" && list.every((value) => typeof value === "string"))
    return field.choices.filter((choice) => list.includes(choice));
  const key = (value: Json) =>
    isJsonObject(value)
      ? String(Object.values(value)[0]).replace(/^[a-z]{2}-/, "")
      : typeof value === "string"
        ? value
        : Number(value);
  return field.sorted ? list.toSorted((a, b) => (key(a) < key(b) ? -1 : 1)) : list;
}
