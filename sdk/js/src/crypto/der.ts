// The subset of DER that key files and SM2 signatures use.
import { concatBytes } from "./bytes.ts";

export const integer = 0x02;
export const octets = 0x04;
export const nothing = 0x05;
export const identifier = 0x06;
export const sequence = 0x30;

/** A value of under 256 bytes. */
export function der(tag: number, ...parts: Uint8Array[]): Uint8Array {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return concatBytes(Uint8Array.from(length < 0x80 ? [tag, length] : [tag, 0x81, length]), ...parts);
}

type DerFault = (cause: "malformed" | "truncated") => Error;

/** The parts of a DER value, one after the other. */
export class DerReader {
  readonly #bytes: Uint8Array;
  readonly #fault: DerFault;
  #at = 0;

  constructor(bytes: Uint8Array, fault: DerFault) {
    this.#bytes = bytes;
    this.#fault = fault;
  }

  next(): number | undefined {
    return this.#bytes[this.#at];
  }

  take(tag: number): DerReader {
    return new DerReader(this.bytes(tag), this.#fault);
  }

  bytes(tag: number): Uint8Array {
    if (this.#byte() !== tag) throw this.#fault("malformed");
    let length = this.#byte();
    if (length >= 0x80) {
      const sizeBytes = length - 0x80;
      if (sizeBytes < 1 || sizeBytes > 2) throw this.#fault("malformed");
      length = 0;
      for (let i = 0; i < sizeBytes; ++i) length = length * 256 + this.#byte();
    }
    const content = this.#bytes.slice(this.#at, this.#at + length);
    if (content.length !== length) throw this.#fault("truncated");
    this.#at += length;
    return content;
  }

  #byte(): number {
    const byte = this.#bytes[this.#at++];
    if (byte === undefined) throw this.#fault("truncated");
    return byte;
  }
}
