// Reads the members of a proof file. They stand in one order, and each has one way of being written.
import { fromBase64, fromDecimal, fromHex } from "../crypto/bytes.ts";
import { ProofFault } from "./verdict.ts";

/** Takes the members of an object one by one, in the order in which they have to stand. */
export class Members {
  readonly #members: readonly (readonly [string, unknown])[];
  readonly #place: string;
  #next = 0;

  constructor(value: unknown, place = "") {
    const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
    this.#place = place;
    if (!isObject) throw new ProofFault("damaged", `${place || "the file"}: expected an object`);
    this.#members = Object.entries(value);
  }

  has(name: string): boolean {
    return this.#members[this.#next]?.[0] === name;
  }

  #take(name: string): unknown {
    if (!this.has(name)) throw this.fault(name, "it is missing, or not in its place");
    return this.#members[this.#next++]?.[1];
  }

  fault(name: string, detail: string): ProofFault {
    return new ProofFault("damaged", `${this.#within(name)}: ${detail}`);
  }

  #within(name: string): string {
    return this.#place ? `${this.#place}.${name}` : name;
  }

  text(name: string): string {
    const value = this.#take(name);
    if (typeof value !== "string" || !value.isWellFormed()) throw this.fault(name, "expected a string");
    return value;
  }

  /** Below 2 to the power of `bits`. */
  number(name: string, bits = 64): bigint {
    const number = fromDecimal(this.text(name));
    if (number === undefined || number >> BigInt(bits)) throw this.fault(name, "expected a decimal number");
    return number;
  }

  base64(name: string): Uint8Array {
    const bytes = fromBase64(this.text(name));
    if (!bytes) throw this.fault(name, "base64 expected");
    return bytes;
  }

  hex(name: string): Uint8Array {
    const bytes = fromHex(this.text(name), 32);
    if (!bytes) throw this.fault(name, "expected 32 bytes in lower-case hex");
    return bytes;
  }

  /** Hashes in base64. */
  path(name: string): Uint8Array[] {
    return this.#list(name).map((element) => {
      const hash = typeof element === "string" ? fromBase64(element) : undefined;
      if (hash?.length !== 32) throw this.fault(name, "hash: 32 bytes in base64 expected");
      return hash;
    });
  }

  object(name: string): Members {
    return new Members(this.#take(name), this.#within(name));
  }

  objects(name: string): Members[] {
    return this.#list(name).map((element, i) => new Members(element, `${this.#within(name)}[${i}]`));
  }

  #list(name: string): unknown[] {
    const value = this.#take(name);
    if (!Array.isArray(value)) throw this.fault(name, "expected a list");
    return value;
  }

  /** REQUIRES that all members have been taken. */
  finish(): void {
    const left = this.#members[this.#next];
    if (left) throw this.fault(left[0], "there is no such member here");
  }
}
