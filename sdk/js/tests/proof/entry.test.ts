import { describe, expect, it } from "vitest";
import { fromHex, toHex } from "../../src/crypto/bytes.ts";
import { decodeEntry } from "../../src/proof/entry.ts";
import { golden } from "../vectors.ts";

interface Vector {
  readonly fields: Readonly<Record<string, number | string>>;
  readonly bytes: string;
}
const bytesOfHex = (hex: string) => fromHex(hex) ?? new Uint8Array();
const { genesis, ...kinds } = golden.entries as { genesis: Vector } & Record<string, Vector[]>;
const vectors = [
  ["genesis", genesis],
  ...Object.entries(kinds).flatMap(([kind, all]) => all.map((one) => [kind, one])),
] as [string, Vector][];

describe("entries of the log", () => {
  it.each(vectors)("read the vector of a %s entry", (kind, { fields, bytes }) => {
    const entry = decodeEntry(bytesOfHex(bytes));
    const found = Object.entries(entry).map(([name, value]) => [
      name,
      value instanceof Uint8Array ? toHex(value) : typeof value === "bigint" ? Number(value) : value,
    ]);
    const rules = kind === "block" ? { rules: 1 } : {};
    expect(Object.fromEntries(found)).toEqual({ kind, ...rules, ...fields });
  });

  it.each(vectors)("refuse a %s entry that is cut, too long, or of another version", (_, { bytes }) => {
    expect(() => decodeEntry(bytesOfHex(bytes.slice(0, -2)))).toThrow("truncated");
    expect(() => decodeEntry(bytesOfHex(`${bytes}00`))).toThrow("unexpected trailing bytes (1)");
    expect(() => decodeEntry(bytesOfHex(`${bytes.slice(0, 2)}03${bytes.slice(4)}`))).toThrow(
      "unknown entry version",
    );
    expect(() => decodeEntry(bytesOfHex(`05${bytes.slice(2)}`))).toThrow(/unknown/);
  });

  it("refuse rules 1 in an entry of version 2", () => {
    const block = vectors.findLast(([kind]) => kind === "block")?.[1].bytes ?? "";
    const old = block.replace(/0002([0-9a-f]{64})$/, "0001$1");
    expect(old).not.toBe(block);
    expect(() => decodeEntry(bytesOfHex(old))).toThrow("does not match its rules version");
  });
});
