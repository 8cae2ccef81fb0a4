// Byte strings: numbers are big endian, hex is lower case, base64 is padded, and readers are strict.
import { base64, base64urlnopad } from "@scure/base";
import { orUndefined } from "./fault.ts";

export { bytesToHex as toHex, concatBytes } from "@noble/hashes/utils.js";

const text = new TextEncoder();

export function bytesOf(value: string): Uint8Array {
  return text.encode(value);
}

/** Undefined for bytes that are not UTF-8. */
export function textOf(bytes: Uint8Array): string | undefined {
  return orUndefined(() => new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes));
}

export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

export function toBase64(bytes: Uint8Array): string {
  return base64.encode(bytes);
}

/** Undefined for anything but the one way of writing these bytes. */
export function fromBase64(value: string): Uint8Array | undefined {
  return orUndefined(() => base64.decode(value));
}

/** As in the answers of nodes: without padding. */
export function fromBase64Url(value: string): Uint8Array | undefined {
  return orUndefined(() => base64urlnopad.decode(value));
}

/** Undefined for anything but lower-case hex, of `length` bytes when that is given. */
export function fromHex(value: string, length = value.length / 2): Uint8Array | undefined {
  if (value.length !== length * 2 || !/^[0-9a-f]*$/.test(value)) return undefined;
  return Uint8Array.from({ length }, (_, i) => Number.parseInt(value.slice(2 * i, 2 * i + 2), 16));
}

/** `value` as an unsigned number of `size` bytes. */
export function bigEndian(value: bigint | number, size: number): Uint8Array {
  const bytes = new Uint8Array(size);
  let rest = BigInt(value);
  for (let i = size - 1; i >= 0; --i, rest >>= 8n) bytes[i] = Number(rest & 0xffn);
  if (rest !== 0n) throw new RangeError(`${value} does not fit into ${size} bytes`);
  return bytes;
}

/** An unsigned decimal of 64 bits without sign, blanks or leading zeros; undefined for anything else. */
export function fromDecimal(value: string): bigint | undefined {
  if (!/^(0|[1-9][0-9]{0,19})$/.test(value)) return undefined;
  const number = BigInt(value);
  return number < 1n << 64n ? number : undefined;
}
