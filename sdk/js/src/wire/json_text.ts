// JSON that somebody else wrote, read so that no two readers can understand it differently: one value, nothing behind it,
// no key twice in an object, at most 32 levels deep. Whole numbers are bigints, since JavaScript's own are exact only up to
// 2^53.
import { LedgerError } from "../values/problem.ts";

export type Json = null | boolean | number | bigint | string | Json[] | JsonObject;
/** Without a prototype: what the text has no key for is undefined. */
export interface JsonObject {
  [key: string]: Json | undefined;
}

const depthMax = 32;
const number = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;

/** `valuesMax` bounds memory use: a value takes as little as 2 bytes of text but dozens in memory. */
export function parseJson(text: string, valuesMax = 2_000_000): Json {
  const reader = new JsonReader(text.startsWith("\ufeff") ? text.slice(1) : text, valuesMax);
  const value = reader.value(depthMax);
  reader.end();
  return value;
}

export function isJsonObject(value: Json | undefined): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

class JsonReader {
  readonly #text: string;
  readonly #valuesMax: number;
  #values = 0;
  #at = 0;

  constructor(text: string, valuesMax: number) {
    this.#text = text;
    this.#valuesMax = valuesMax;
  }

  value(depth: number): Json {
    if (++this.#values > this.#valuesMax) throw this.#fault(`more than ${this.#valuesMax} JSON values`);
    const next = this.#next();
    if (next === "{" || next === "[") {
      if (depth === 0) throw this.#fault(`more than ${depthMax} levels`);
      return next === "{" ? this.#object(depth - 1) : this.#list(depth - 1);
    }
    if (next === '"') return this.#string();
    for (const [word, value] of [
      ["null", null],
      ["true", true],
      ["false", false],
    ] as const) {
      if (!this.#text.startsWith(word, this.#at)) continue;
      this.#at += word.length;
      return value;
    }
    return this.#number();
  }

  end(): void {
    if (this.#next() !== "") throw this.#fault("something follows the end");
  }

  /** The next character that is no blank; empty at the end. */
  #next(): string {
    while (" \t\r\n".includes(this.#text[this.#at] ?? "end")) ++this.#at;
    return this.#text[this.#at] ?? "";
  }

  #take(character: string): boolean {
    if (this.#next() !== character) return false;
    ++this.#at;
    return true;
  }

  #expect(character: string): void {
    if (!this.#take(character)) throw this.#fault(`${character} expected`);
  }

  #object(depth: number): JsonObject {
    const object: JsonObject = Object.create(null);
    this.#expect("{");
    if (this.#take("}")) return object;
    do {
      if (this.#next() !== '"') throw this.#fault("a key in quotes expected");
      const key = this.#string();
      if (key in object) throw this.#fault(`duplicate key "${key}" in an object`);
      this.#expect(":");
      object[key] = this.value(depth);
    } while (this.#take(","));
    this.#expect("}");
    return object;
  }

  #list(depth: number): Json[] {
    const list: Json[] = [];
    this.#expect("[");
    if (this.#take("]")) return list;
    do list.push(this.value(depth));
    while (this.#take(","));
    this.#expect("]");
    return list;
  }

  #string(): string {
    const start = this.#at;
    let end = start;
    do {
      end = this.#text.indexOf('"', end + 1);
      if (end < 0) throw this.#fault("a text without its end");
    } while (this.#isEscaped(end));
    try {
      const value: string = JSON.parse(this.#text.slice(start, end + 1));
      if (!value.isWellFormed()) throw this.#fault("half a character");
      this.#at = end + 1;
      return value;
    } catch (fault) {
      throw fault instanceof SyntaxError
        ? this.#fault("a text with a character that has to be escaped")
        : fault;
    }
  }

  #isEscaped(at: number): boolean {
    let backslashes = 0;
    while (this.#text[at - 1 - backslashes] === "\\") ++backslashes;
    return backslashes % 2 === 1;
  }

  #number(): number | bigint {
    number.lastIndex = this.#at;
    const [digits, fraction, exponent] = number.exec(this.#text) ?? [];
    if (digits === undefined)
      throw this.#fault(this.#text.trim() === "" ? "the input is empty" : "a value expected");
    this.#at += digits.length;
    return fraction === undefined && exponent === undefined ? BigInt(digits) : Number(digits);
  }

  #fault(detail: string): LedgerError {
    const lines = this.#text.slice(0, this.#at).split("\n");
    const position = { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
    const fault = new LedgerError(
      "E_FORMAT",
      `invalid JSON: ${detail}`,
      `line ${position.line}, column ${position.column}`,
    );
    fault.cause = position;
    return fault;
  }
}

/** REQUIRES values as `Json` has them. */
export function writeJson(value: unknown): string {
  if (typeof value === "bigint") return value.toString();
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(writeJson).join()}]`;
  const members = Object.entries(value).map(([key, member]) => `${JSON.stringify(key)}:${writeJson(member)}`);
  return `{${members.join()}}`;
}
