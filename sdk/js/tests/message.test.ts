import { readFileSync } from "node:fs";
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import * as messages from "../src/generated/messages.ts";
import { decode, encode, type MessageType } from "../src/wire/message.ts";

const golden = JSON.parse(
  readFileSync(new URL("../../../tests/vectors/golden.json", import.meta.url), "utf8"),
);

interface Sample {
  name: string;
  samples: string[];
}

const typeOf = (name: string) => (messages as unknown as Record<string, MessageType<object>>)[name];

describe("messages", () => {
  const samples: Sample[] = [...golden.messages.ledger, ...golden.messages.peer];
  it.each(samples)("reads and writes the samples of $name", ({ name, samples }) => {
    const type = typeOf(name);
    if (!type) throw new Error(`${name} is missing`);
    for (const sample of samples) {
      const bytes = hexToBytes(sample);
      expect(encode(type, decode(type, bytes))).toEqual(bytes);
    }
  });

  const digest = messages.DataDigest;
  it.each([
    ["a field that there is not", "2001", "there is no field 4"],
    ["fields out of order", "1a01010801", "fields are not in order"],
    ["a field twice", "08010801", "fields are not in order"],
    ["a default", "0800", "suite: holds its default"],
    ["a number that is too long", "088100", "suite: a number is not in its shortest form"],
    ["a cut message", "08011a", "truncated number"],
    ["a wrong type", "0a00", "suite: is not of its type"],
    ["a length beyond the end", "1a0501", "length 5 exceeds the remaining 1 bytes"],
  ])("refuses %s", (_, hex, text) => {
    expect(() => decode(digest, hexToBytes(hex))).toThrow(text);
  });

  it("names the field that cannot be written", () => {
    const body = { suite: 2 ** 32 } as const;
    expect(() => encode(digest, body)).toThrow("suite: 4294967296 does not fit into 32 bits");
  });
});
