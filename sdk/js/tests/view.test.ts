// The expected texts are those of tests/ledger/format/json_view_test.cpp, which holds the program to them. Drafts that the
// program wrote show each type of record: records/draft.test.ts.
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import * as messages from "../src/generated/messages.ts";
import { parseJson } from "../src/wire/json_text.ts";
import { decode, type MessageType } from "../src/wire/message.ts";
import { fromView, toView } from "../src/wire/view.ts";
import { golden } from "./vectors.ts";

const { CertifyNotice, Expectation, FundsIn, Record, RoyaltyItem } = messages;
const id = hexToBytes("000102030405060708090a0b0c0d0e0f");
const idText = "000g40r40m30e209185gr38e1w";

describe("the JSON view", () => {
  it("shows ids of assets and products by what they are", () => {
    const notice = decode(CertifyNotice, Uint8Array.of(0x0a, 16, ...id));
    const item = fromView(RoyaltyItem, { product: `pd-${idText}` });
    expect(toView(CertifyNotice, notice)).toEqual({ subject: `as-${idText}` });
    expect(toView(CertifyNotice, notice, { kindOf: () => "product" })).toEqual({ subject: `pd-${idText}` });
    expect(toView(RoyaltyItem, item)).toEqual({ product: `pd-${idText}` });
    expect(fromView(RoyaltyItem, { product: `as-${idText}` })).toEqual(item);
    expect(() => fromView(RoyaltyItem, { product: `ct-${idText}` })).toThrow(
      "product: the id of an asset or a product",
    );
  });

  it("shows times beside their numbers, but not durations", () => {
    const shown = (created_at_ms: string) => toView(Record, fromView(Record, { created_at_ms }));
    expect(shown("1682899199007")).toEqual({
      created_at_ms: "1682899199007",
      created_at: "2023-05-01T07:59:59.007+08:00",
    });
    expect(shown("86400000")).toEqual({ created_at_ms: "86400000" });
  });

  it("shows subject keys as text", () => {
    const expectation = fromView(Expectation, { subject: "asset/000102", version: 1 });
    expect(toView(Expectation, expectation)).toEqual({ subject: "asset/000102", version: "1" });
  });

  it("shows defaults when asked", () => {
    expect(toView(RoyaltyItem, fromView(RoyaltyItem, {}), { withDefaults: true })).toMatchObject({
      product: "",
    });
    expect(toView(RoyaltyItem, fromView(RoyaltyItem, {}))).toEqual({});
  });

  const samples: { name: string; samples: string[] }[] = golden.messages.ledger;
  it.each(samples)("of $name is read back", ({ name, samples }) => {
    const type = (messages as unknown as Record<string, MessageType<object>>)[name];
    if (!type) throw new Error(`${name} is missing`);
    for (const sample of samples) {
      const message = decode(type, hexToBytes(sample));
      const text = JSON.stringify(toView(type, message));
      expect(fromView(type, parseJson(text))).toEqual(message);
    }
  });
});

describe("JSON written by hand", () => {
  it("may have times alone, dates, and numbers", () => {
    expect(
      fromView(Record, parseJson('{"created_at": "2023-05-01", "expires_at_ms": 1682870400001}')),
    ).toMatchObject({
      created_at_ms: 1_682_870_400_000n,
      expires_at_ms: 1_682_870_400_001n,
    });
  });

  it.each<[string, string, MessageType<object>]>([
    ["[]", "expected an object", Record],
    ['{"nonse": ""}', "nonse: there is no such field in Record, which has author", Record],
    ['{"type": 4294967296}', "type: 4294967296 does not fit into 32 bits", Record],
    ['{"created_at_ms": "01"}', "created_at_ms: a whole number expected", Record],
    ['{"created_at_ms": null}', "created_at_ms: a whole number expected", Record],
    ['{"created_at": "1 May"}', "created_at: expected a date or a time such as", Record],
    ['{"product": "pd-1"}', "product: expected an object id such as as-...", RoyaltyItem],
    ['{"signers": "00"}', "signers: expected a list", Record],
    ['{"signers": ["00", "0G"]}', "signers[1]: expected lower-case hexadecimal", Record],
    ['{"on_behalf": 1}', "on_behalf: expected a string", Record],
    [
      '{"created_at_ms": "1682899199007", "created_at": "2023-05-01"}',
      "the time conflicts with created_at_ms",
      Record,
    ],
    ['{"bank_reference": {"salted": 1}}', "bank_reference.salted: expected true or false", FundsIn],
    ['{"list": {}, "suspend": {}}', "two members of one choice", messages.Listing],
    ["{}", "nothing is chosen of", messages.Listing],
  ])("is refused as %s: %s", (text, why, type) => {
    expect(() => fromView(type, parseJson(text))).toThrow(why);
  });
});
