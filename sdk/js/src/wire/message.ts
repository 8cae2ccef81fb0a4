// Messages in their one canonical form (docs/reference/formats.md, section 2), read and written by the tables that
// scripts/generate.mjs makes from the .proto files.
//
// What is hashed and signed are these bytes, so reading refuses every other way of saying the same. Decoded messages
// have every field but absent messages and members of a choice that was not made; enums are words, as in the JSON of
// the HTTP API.

export type EnumType<Name extends string = string> = Readonly<Record<number, Name>>;

type Scalar = "bool" | "int32" | "uint32" | "int64" | "uint64" | "sint64" | "string" | "bytes";

export type Field = Readonly<
  { number: number; name: string; repeated?: true; optional?: true; oneof?: string } & (
    | { type: Scalar }
    | { type: "enum"; values: EnumType }
    | { type: "message"; of: () => MessageType<object> }
  )
>;

/** `fields` stand in ascending number. */
export interface MessageType<T extends object> {
  readonly name: string;
  readonly fields: readonly Field[];
  /** Only for the type checker: what `decode()` gives. */
  readonly decoded?: T;
}

/** What `encode()` takes: what is left out has its default. */
export type Init<T> = T extends Uint8Array | bigint | number | string | boolean
  ? T
  : T extends readonly (infer Element)[]
    ? readonly Init<Element>[]
    : { readonly [Name in keyof T]?: Init<T[Name]> | undefined };

export interface Limits {
  readonly depth: number;
  readonly elements: number;
}
export const messageLimits: Limits = { depth: 16, elements: 8192 };
/** A `StoredBlock` may have more. */
export const storedBlockLimits: Limits = { depth: 16, elements: 16385 };

/** Bytes that are not the canonical form of a message; `path` is the field as people read it: "rights[2].ppm". */
export class FormError extends Error {
  override readonly name = "FormError";
  readonly detail: string;
  readonly path: string;

  constructor(detail: string, path = "") {
    super(path ? `${path}: ${detail}` : detail);
    this.detail = detail;
    this.path = path;
  }

  static within(place: string, fault: unknown): unknown {
    if (!(fault instanceof FormError)) return fault;
    return new FormError(fault.detail, fault.path ? `${place}.${fault.path}` : place);
  }
}

type Value = bigint | number | string | boolean | Uint8Array | object;
type Values = Record<string, Value | Value[] | undefined>;

const varint = 0;
const delimited = 2;
const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const toUtf8 = new TextEncoder();

export function decode<T extends object>(type: MessageType<T>, bytes: Uint8Array, limits = messageLimits): T {
  const budget = { elements: limits.elements };
  return readMessage(type, new Reader(bytes), limits.depth, budget) as T;
}

class Reader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get atEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  varint(): bigint {
    let value = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = this.#bytes[this.#at++];
      if (byte === undefined) throw new FormError("truncated number");
      if (shift === 63n && byte > 1) break;
      value |= BigInt(byte & 0x7f) << shift;
      if (byte >= 0x80) continue;
      if (byte === 0 && shift > 0n) throw new FormError("a number is not in its shortest form");
      return value;
    }
    throw new FormError("a number is wider than 64 bits");
  }

  delimited(): Uint8Array {
    const length = this.varint();
    const left = this.#bytes.length - this.#at;
    if (length > left) throw new FormError(`length ${length} exceeds the remaining ${left} bytes`);
    const content = this.#bytes.subarray(this.#at, this.#at + Number(length));
    this.#at += content.length;
    return content;
  }
}

function readMessage(
  type: MessageType<object>,
  reader: Reader,
  depth: number,
  budget: { elements: number },
): object {
  if (depth === 0) throw new FormError("messages are nested too deep");
  const values: Values = {};
  const chosen = new Set<string>();
  let next = 0; // of type.fields: numbers ascend, and none comes twice
  while (!reader.atEnd) {
    const tag = reader.varint();
    const number = Number(tag >> 3n);
    while ((type.fields[next]?.number ?? number) < number) ++next;
    const field = type.fields[next];
    if (field?.number !== number) {
      const known = type.fields.some((other) => other.number === number);
      throw new FormError(
        known ? "fields are not in order, or one stands twice" : `there is no field ${number}`,
      );
    }
    if (Number(tag & 7n) !== wireTypeOf(field)) throw new FormError("is not of its type", field.name);
    if (field.oneof !== undefined) {
      if (chosen.has(field.oneof)) throw new FormError("two members of one choice", field.name);
      chosen.add(field.oneof);
    }
    const isList = field.repeated === true && !isPacked(field);
    try {
      if (isList) {
        values[field.name] ??= [];
        const list = values[field.name] as Value[];
        list.push(readElement(field, reader, depth, budget));
      } else {
        values[field.name] = field.repeated
          ? readPacked(field, reader, budget)
          : readSingular(field, reader, depth, budget);
      }
    } catch (fault) {
      const list = values[field.name];
      throw FormError.within(isList ? `${field.name}[${(list as Value[]).length}]` : field.name, fault);
    }
    if (!isList) ++next;
  }
  fillIn(type, values, chosen);
  return values;
}

function fillIn(type: MessageType<object>, values: Values, chosen: ReadonlySet<string>): void {
  for (const field of type.fields) {
    if (field.oneof !== undefined) {
      if (!chosen.has(field.oneof)) throw new FormError(`nothing is chosen of ${field.oneof}`);
    } else if (values[field.name] === undefined && !field.optional) {
      const value = field.repeated ? [] : defaultOf(field);
      if (value !== undefined) values[field.name] = value;
    }
  }
}

const isPacked = (field: Field) => !["string", "bytes", "message"].includes(field.type);
const wireTypeOf = (field: Field) => (isPacked(field) && !field.repeated ? varint : delimited);

function defaultOf(field: Field): Value | undefined {
  switch (field.type) {
    case "bool":
      return false;
    case "int32":
    case "uint32":
      return 0;
    case "int64":
    case "uint64":
    case "sint64":
      return 0n;
    case "string":
      return "";
    case "bytes":
      return new Uint8Array();
    case "enum":
      return field.values[0];
    case "message":
      return undefined;
  }
}

export function isDefault(field: Field, value: Value): boolean {
  return value instanceof Uint8Array ? value.length === 0 : value === defaultOf(field);
}

function readSingular(field: Field, reader: Reader, depth: number, budget: { elements: number }): Value {
  if (field.type !== "message") {
    const value = readScalar(field, reader);
    if (isDefault(field, value)) throw new FormError("holds its default, which is left out");
    return value;
  }
  const content = reader.delimited();
  if (content.length === 0 && field.oneof === undefined) throw new FormError("is empty, and so left out");
  return readNested(field.of(), content, depth, budget);
}

function readElement(field: Field, reader: Reader, depth: number, budget: { elements: number }): Value {
  if (field.type === "message") return readNested(field.of(), reader.delimited(), depth, budget);
  spend(budget);
  return readScalar(field, reader);
}

function readPacked(field: Field, reader: Reader, budget: { elements: number }): Value[] {
  const content = new Reader(reader.delimited());
  if (content.atEnd) throw new FormError("is empty, and so left out");
  const values: Value[] = [];
  while (!content.atEnd) {
    spend(budget);
    values.push(readScalar(field, content));
  }
  return values;
}

function readNested(
  type: MessageType<object>,
  content: Uint8Array,
  depth: number,
  budget: { elements: number },
): object {
  spend(budget);
  return readMessage(type, new Reader(content), depth - 1, budget);
}

function spend(budget: { elements: number }): void {
  if (budget.elements-- === 0) throw new FormError("there are more elements than a message may have");
}

function readScalar(field: Field, reader: Reader): Value {
  if (field.type === "bytes") return reader.delimited().slice();
  if (field.type === "string") {
    try {
      return utf8.decode(reader.delimited());
    } catch (fault) {
      throw fault instanceof TypeError ? new FormError("is not UTF-8") : fault;
    }
  }
  const value = reader.varint();
  switch (field.type) {
    case "bool":
      if (value > 1n) throw new FormError("is neither true nor false");
      return value === 1n;
    case "uint32":
      if (value > 0xffff_ffffn) throw new FormError("a number is wider than 32 bits");
      return Number(value);
    case "int32": {
      const signed = BigInt.asIntN(64, value);
      if (signed !== BigInt.asIntN(32, value)) throw new FormError("a number is wider than 32 bits");
      return Number(signed);
    }
    case "int64":
      return BigInt.asIntN(64, value);
    case "sint64":
      return (value >> 1n) ^ -(value & 1n);
    case "enum": {
      const name = value > 0xffff_ffffn ? undefined : field.values[Number(value)];
      if (name === undefined) throw new FormError(`there is no value ${value}`);
      return name;
    }
    default:
      return value;
  }
}

/** REQUIRES one member of each choice. The form is canonical when the message keeps within the limits. */
export function encode<T extends object>(type: MessageType<T>, message: Init<T>): Uint8Array {
  const writer = new Writer();
  const values = message as Values;
  const choices = new Map<string, string | undefined>();
  for (const field of type.fields) {
    const value = values[field.name];
    if (field.oneof !== undefined) {
      const before = choices.get(field.oneof);
      if (value !== undefined && before !== undefined) {
        throw new FormError(`${before} and ${field.name} are two members of one choice`);
      }
      choices.set(field.oneof, value === undefined ? before : field.name);
    }
    if (value === undefined) continue;
    try {
      writeField(writer, field, value);
    } catch (fault) {
      throw FormError.within(field.name, fault);
    }
  }
  for (const [choice, member] of choices) {
    if (member === undefined) throw new FormError(`nothing is chosen of ${choice}`);
  }
  const unknown = Object.keys(values).find((name) => !type.fields.some((field) => field.name === name));
  if (unknown !== undefined) throw new FormError(`${type.name} has no such field`, unknown);
  return writer.finish();
}

class Writer {
  readonly #parts: Uint8Array[] = [];
  #length = 0;

  bytes(bytes: Uint8Array): void {
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  varint(value: bigint): void {
    const bytes: number[] = [];
    let rest = value;
    for (; rest > 0x7fn; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
    bytes.push(Number(rest));
    this.bytes(Uint8Array.from(bytes));
  }

  delimited(content: Uint8Array): void {
    this.varint(BigInt(content.length));
    this.bytes(content);
  }

  finish(): Uint8Array {
    const all = new Uint8Array(this.#length);
    let at = 0;
    for (const part of this.#parts) {
      all.set(part, at);
      at += part.length;
    }
    return all;
  }
}

function writeField(writer: Writer, field: Field, value: Value | Value[]): void {
  const tag = (BigInt(field.number) << 3n) | BigInt(wireTypeOf(field));
  if (field.repeated) {
    const values = value as Value[];
    if (values.length === 0) return;
    if (isPacked(field)) {
      const packed = new Writer();
      for (const element of values) writeScalar(packed, field, element);
      writer.varint(tag);
      writer.delimited(packed.finish());
      return;
    }
    for (const element of values) {
      writer.varint(tag);
      writeScalar(writer, field, element);
    }
    return;
  }
  if (field.type === "message") {
    const content = encode(field.of(), value as object);
    if (content.length === 0 && field.oneof === undefined) return;
    writer.varint(tag);
    writer.delimited(content);
    return;
  }
  if (isDefault(field, value as Value)) {
    if (field.oneof !== undefined) throw new FormError("is chosen, and says nothing");
    return;
  }
  writer.varint(tag);
  writeScalar(writer, field, value as Value);
}

function writeScalar(writer: Writer, field: Field, value: Value): void {
  switch (field.type) {
    case "message":
      writer.delimited(encode(field.of(), value as object));
      return;
    case "bytes":
      if (!(value instanceof Uint8Array)) throw new FormError("is not bytes");
      writer.delimited(value);
      return;
    case "string":
      if (typeof value !== "string" || !value.isWellFormed()) throw new FormError("is not a text");
      writer.delimited(toUtf8.encode(value));
      return;
    case "enum": {
      const number = Object.keys(field.values).find((key) => field.values[Number(key)] === value);
      if (number === undefined) {
        throw new FormError(`is "${value}", not one of ${Object.values(field.values).slice(1).join(", ")}`);
      }
      writer.varint(BigInt(number));
      return;
    }
    case "bool":
      if (typeof value !== "boolean") throw new FormError("is neither true nor false");
      writer.varint(value ? 1n : 0n);
      return;
    default:
      writer.varint(wholeNumber(field.type, value));
  }
}

function wholeNumber(type: Scalar, value: Value): bigint {
  const isWhole = typeof value === "bigint" || (typeof value === "number" && Number.isSafeInteger(value));
  if (!isWhole) throw new FormError("is not a whole number");
  const number = BigInt(value as bigint | number);
  const bits = type.endsWith("32") ? 32 : 64;
  const fits = type.startsWith("u") ? BigInt.asUintN(bits, number) : BigInt.asIntN(bits, number);
  if (fits !== number) throw new FormError(`${number} does not fit into ${bits} bits`);
  return type === "sint64"
    ? BigInt.asUintN(64, (number << 1n) ^ (number >> 63n))
    : BigInt.asUintN(64, number);
}
