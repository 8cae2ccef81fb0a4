// Reads values from outside by their form: what is missing, unknown or of another type is E_FORMAT with its place.
import { LedgerError } from "../values/problem.ts";

/** `value` is undefined when it is absent; null means the same. */
export type Reader<T> = (value: unknown, place: string) => T;

/** One for each field, in the order in which errors are found. */
type Readers<T> = {
  readonly [Name in keyof T]-?: Reader<object extends Pick<T, Name> ? T[Name] | undefined : T[Name]>;
};

const isAbsent = (value: unknown) => value === undefined || value === null;

function fail(place: string, value: unknown, expected: string): never {
  throw new LedgerError(
    "E_FORMAT",
    isAbsent(value) ? `${expected} is required` : `expected ${expected}`,
    place,
  );
}

export const text: Reader<string> = (value, place) =>
  typeof value === "string" ? value : fail(place, value, "a string");

/** A text of which only some are known; whoever uses it finds the others. */
export const word = text as Reader<never>;

export const integer: Reader<bigint> = (value, place) => {
  const isInteger = typeof value === "bigint" && value === BigInt.asIntN(64, value);
  return isInteger ? value : fail(place, value, "a 64-bit integer");
};

export function optional<T>(reader: Reader<T>): Reader<T | undefined> {
  return (value, place) => (isAbsent(value) ? undefined : reader(value, place));
}

export function list<T>(reader: Reader<T>): Reader<T[]> {
  return (value, place) =>
    Array.isArray(value)
      ? value.map((element, i) => reader(element, `${place}[${i}]`))
      : fail(place, value, "an array");
}

/** Fields that are absent are left out, and those of `ignored` too. */
export function object<T extends object>(readers: Readers<T>, ignored: readonly string[] = []): Reader<T> {
  const fields = Object.entries(readers) as [string, Reader<unknown>][];
  const names = new Set([...Object.keys(readers), ...ignored]);
  return (value, place) => {
    const given = asObject(value, place);
    const at = place && `${place}.`;
    const unknown = Object.keys(given).find((name) => !names.has(name));
    if (unknown !== undefined) throw new LedgerError("E_FORMAT", "unknown field", at + unknown);
    const read: Record<string, unknown> = {};
    for (const [name, reader] of fields) {
      const field = reader(given[name], at + name);
      if (field !== undefined) read[name] = field;
    }
    return read as T;
  };
}

export function asObject(value: unknown, place: string): Record<string, unknown> {
  const isObject = typeof value === "object" && value !== null;
  if (!isObject || Array.isArray(value)) return fail(place, value, "an object");
  return value as Record<string, unknown>;
}

/** Picks the reader by a word in the field `name`. */
export function choice<T>(
  name: string,
  readers: Readonly<Record<string, Reader<T>>>,
  other: Reader<T>,
): Reader<T> {
  const known = new Map(Object.entries(readers));
  return (value, place) => {
    const chosen = text(asObject(value, place)[name], place && `${place}.${name}`);
    return (known.get(chosen) ?? other)(value, place);
  };
}
