// Reads the parts of a fixed layout one after the other. What lies beyond the end reads as zero, so that a caller takes
// all parts and asks once, with finish().
import { malformed } from "./fault.ts";

export class ByteReader {
  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  bytes(count: number): Uint8Array {
    const taken = new Uint8Array(count);
    taken.set(this.#bytes.subarray(this.#at, this.#at + count));
    this.#at += count;
    return taken;
  }

  /** Big endian, of up to 4 bytes. */
  number(size: number): number {
    let value = 0;
    for (let i = 0; i < size; ++i) value = value * 256 + (this.#bytes[this.#at++] ?? 0);
    return value;
  }

  u64(): bigint {
    const high = BigInt(this.number(4));
    return (high << 32n) | BigInt(this.number(4));
  }

  get isShort(): boolean {
    return this.#at > this.#bytes.length;
  }

  rest(): Uint8Array {
    return this.bytes(Math.max(0, this.#bytes.length - this.#at));
  }

  /** REQUIRES that all parts have been read. */
  finish(what: string): void {
    const left = this.#bytes.length - this.#at;
    if (left < 0) throw malformed(`${what}: truncated data`);
    if (left > 0) throw malformed(`${what}: unexpected trailing bytes (${left})`);
  }
}
