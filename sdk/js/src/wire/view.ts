// Messages as JSON, as the HTTP API and drafts have them. JSON is a view: what is signed are the canonical bytes.
//
//   64-bit numbers   decimal strings; others are numbers
//   bytes            hex; ids of objects as "as-…", subject keys as text
//   x_ms, x_s        a point in time has "x" beside it, in RFC 3339 at UTC+8
//   absent           left out, or with its default when that is asked for
//
// Reading also takes what people write by hand: whole numbers, "x" alone as a time or a date, hex for ids.
import { bytesOf, fromHex, toHex } from "../crypto/bytes.ts";
import { type ObjectKind, objectText, parseObjectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { parseTime } from "../values/time.ts";
import { isJsonObject, type Json, type JsonObject } from "./json_text.ts";
import { decode, encode, type Field, FormError, isDefault, type MessageType } from "./message.ts";
import { bytesForm, timeName, timeOf, timeUnitMs } from "./view_field.ts";

export interface ViewOptions {
  withDefaults?: boolean;
  /** What an id is that may be an asset's or a product's. Without it, the name of the field decides. */
  kindOf?: (id: Uint8Array) => ObjectKind;
}

type Values = Record<string, unknown>;

export function toView<T extends object>(
  type: MessageType<T>,
  message: T,
  options: ViewOptions = {},
): JsonObject {
  const view: JsonObject = {};
  const values = message as Values;
  for (const field of type.fields) {
    const value = values[field.name];
    if (!isShown(field, value, options)) continue;
    const one = (element: unknown) => valueView(type, field, element, options);
    view[field.name] = field.repeated ? (value as unknown[]).map(one) : one(value);
    const name = timeName(type, field);
    const time = name && timeOf(field, value as bigint);
    if (name && time) view[name] = time;
  }
  return view;
}

function isShown(field: Field, value: unknown, { withDefaults = false }: ViewOptions): boolean {
  if (value === undefined) return false;
  if (withDefaults || field.oneof) return true;
  if (field.repeated) return (value as unknown[]).length > 0;
  return field.type === "message" || !isDefault(field, value as string);
}

function valueView(type: MessageType<object>, field: Field, value: unknown, options: ViewOptions): Json {
  switch (field.type) {
    case "message":
      return toView(field.of(), value as object, options);
    case "bytes":
      return bytesView(type, field, value as Uint8Array, options);
    default:
      return typeof value === "bigint" ? value.toString() : (value as Json);
  }
}

function bytesView(
  type: MessageType<object>,
  field: Field,
  bytes: Uint8Array,
  { kindOf }: ViewOptions,
): string {
  const form = bytesForm(type, field);
  if (form.object && bytes.length === 16)
    return objectText((form.either && kindOf?.(bytes)) || form.object, bytes);
  // A text that reads as hex would not come back.
  const text = form.text ? String.fromCharCode(...bytes) : "";
  return /^[ -~]+$/.test(text) && !fromHex(text) ? text : toHex(bytes);
}

/** The message that a view, or a file written by hand, describes. E_FORMAT names the place of a fault. */
export function fromView<T extends object>(type: MessageType<T>, json: Json): T {
  const values = readMessage(type, json, "");
  try {
    return decode(type, encode(type, values as object));
  } catch (fault) {
    throw fault instanceof FormError ? new LedgerError("E_FORMAT", fault.detail, fault.path) : fault;
  }
}

const below = (path: string, name: string) => (path ? `${path}.${name}` : name);

function readMessage(type: MessageType<object>, json: Json, path: string): Values {
  if (!isJsonObject(json)) throw wrong(path, "expected an object");
  const values: Values = {};
  for (const [key, value = null] of Object.entries(json)) {
    const field = type.fields.find(({ name }) => name === key);
    if (field) {
      const read = readField(type, field, value, below(path, key));
      if (read !== undefined) values[key] = read;
      continue;
    }
    const timed = type.fields.find((other) => timeName(type, other) === key);
    if (!timed) {
      const names = type.fields.map(({ name }) => name).join(", ");
      throw wrong(below(path, key), `there is no such field in ${type.name}, which has ${names}`);
    }
    const number = readTime(timed, value, json[timed.name], below(path, key));
    if (number !== undefined) values[timed.name] = number;
  }
  return values;
}

/** Undefined for what says nothing. */
function readField(type: MessageType<object>, field: Field, json: Json, path: string): unknown {
  if (field.repeated) {
    if (!Array.isArray(json)) throw wrong(path, "expected a list");
    return json.map((element, i) => readValue(type, field, element, `${path}[${i}]`));
  }
  const value = readValue(type, field, json, path);
  if (field.oneof) return value;
  const isNothing =
    field.type === "message" ? Object.keys(value as object).length === 0 : isDefault(field, value as string);
  return isNothing ? undefined : value;
}

function readTime(field: Field, json: Json, beside: Json | undefined, path: string): bigint | undefined {
  if (typeof json !== "string") throw wrong(path, 'expected a time such as "2023-05-01T08:00:00+08:00"');
  if (beside !== undefined) {
    if (timeOf(field, wholeNumber(beside, path)) === json) return undefined;
    throw wrong(path, `the time conflicts with ${field.name}; omit one of them`);
  }
  const seconds = at(path, () => parseTime(json));
  if (seconds < 0n) throw wrong(path, "the time must not be before 1970");
  return (seconds * 1000n) / timeUnitMs(field);
}

/** A fault in a value gets its place. */
function at<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (fault) {
    throw fault instanceof LedgerError ? wrong(path, fault.detail) : fault;
  }
}

function readValue(type: MessageType<object>, field: Field, json: Json, path: string): unknown {
  switch (field.type) {
    case "message":
      return readMessage(field.of(), json, path);
    case "bytes":
      if (typeof json !== "string") throw wrong(path, "expected a string");
      return readBytes(type, field, json, path);
    case "string":
      if (typeof json !== "string") throw wrong(path, "expected a string");
      return json;
    case "bool":
      if (typeof json !== "boolean") throw wrong(path, "expected true or false");
      return json;
    case "enum": {
      const names = Object.values(field.values);
      if (typeof json === "string" && names.includes(json)) return json;
      throw wrong(path, `expected one of ${names.slice(1).join(", ")}`);
    }
    case "int32":
    case "uint32":
      return Number(wholeNumber(json, path));
    default:
      return wholeNumber(json, path);
  }
}

/** Only in the shortest spelling. Whether it fits is for encode(). */
function wholeNumber(json: Json, path: string): bigint {
  const isNumber = typeof json === "bigint" || (typeof json === "number" && Number.isSafeInteger(json));
  if (isNumber || (typeof json === "string" && /^(0|-?[1-9]\d{0,19})$/.test(json))) return BigInt(json);
  throw wrong(path, "a whole number expected");
}

function readBytes(type: MessageType<object>, field: Field, text: string, path: string): Uint8Array {
  const hex = fromHex(text);
  if (hex) return hex;
  const form = bytesForm(type, field);
  if (form.text) return bytesOf(text);
  if (!form.object) throw wrong(path, "expected lower-case hexadecimal");
  const { kind, id } = at(path, () => parseObjectId(text));
  if (kind === form.object || (form.either && (kind === "asset" || kind === "product"))) return id;
  throw wrong(
    path,
    `the id of ${form.either ? "an asset or a product" : `a ${form.object}`} expected, found "${text}"`,
  );
}

const wrong = (path: string, detail: string) => new LedgerError("E_FORMAT", detail, path);
