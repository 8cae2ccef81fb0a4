import { readFileSync } from "node:fs";
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { AssetRegister, Order, Payout, Rights, recordTypes } from "../../src/generated/messages.ts";
import { readDraft } from "../../src/records/draft_file.ts";
import { buildRecord, readRecord } from "../../src/records/record.ts";
import type { Language } from "../../src/records/words/language.ts";
import { recordSentence, sentences } from "../../src/records/words/sentence.ts";
import { objectId } from "../../src/values/object_id.ts";
import { referenceDigest } from "../../src/values/reference.ts";
import { decode, type Init, type MessageType } from "../../src/wire/message.ts";
import { golden } from "../vectors.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../../../tests/vectors/${name}`, import.meta.url), "utf8");

const provider = "91990000000000006P";
const vendor = "91990000000000007T";
const subject = objectId("asset", "as-7k2m4q40m30e209185gr38e1w0");
const names = {
  organisation: (oid: string) => (oid === provider ? "@provider" : "@vendor-b"),
  object: (id: string) => `"Bus GPS" (${id.slice(0, 9)})`,
};

function sentenceOf<T extends object>(type: MessageType<T>, body: Init<T>, language: Language = "en") {
  const record = readRecord(buildRecord(type, body, { author: publicKey(new Uint8Array(32)) }));
  return recordSentence(record, { names, language });
}

describe("the sentence of a record", () => {
  it("is that of docs/guides/trading.md", () => {
    const transfer = {
      subject,
      right: "operation",
      from: provider,
      to: [{ oid: vendor, ppm: 250_000 }],
      ppm: 250_000,
    } as const;
    expect(sentenceOf(Rights, { transfer })).toBe(
      '@provider gives 25% of the right O (operation) in "Bus GPS" (as-7k2m4q) to @vendor-b, without a price.',
    );
  });

  it("is said in Chinese, too", () => {
    const transfer = {
      subject,
      right: "operation",
      from: provider,
      to: [{ oid: vendor, ppm: 250_000 }],
      ppm: 250_000,
    } as const;
    expect(sentenceOf(Rights, { transfer }, "zh")).toBe(
      '@provider 将 "Bus GPS" (as-7k2m4q) 的数据经营权的 25% 转让给 @vendor-b，无偿。',
    );
    expect(Object.keys(sentences.zh).sort()).toEqual(Object.keys(sentences.en).sort());
  });

  it("has amounts to the cent, and quotes what is no code", () => {
    const order = {
      payee: 'x". You',
      exchange: vendor,
      amount_minor: 900_000_001n,
      currency: "CNY",
      account: referenceDigest("t-17"),
    };
    expect(sentenceOf(Payout, { order })).toBe(
      '"x\\". You" is paid 9,000,000.01 CNY out of its account at @vendor-b, to the bank account with the digest d819b809e3503300….',
    );
  });

  it("has the amount that is signed beside one in a currency that only a node knows", () => {
    const place = { listing: objectId("listing", "ls-j05srzwaq43mqd67qgtf2fdhz0"), total_minor: 1_000_000n };
    const record = readRecord(buildRecord(Order, { place }, { author: publicKey(new Uint8Array(32)) }));
    const told = { ...names, currency: "CNY" };
    expect(recordSentence(record, { names: told })).toContain(
      "for 10,000.00 CNY (1000000 minor units) in all",
    );
    expect(recordSentence(record, { names: told, language: "zh" })).toContain(
      "总价 10,000.00 CNY（1000000 个最小货币单位）；",
    );
    expect(recordSentence(record, { names })).toContain("for 1000000 minor units in all");
  });

  const end = BigInt(Date.parse("2028-01-01T00:00:00+08:00") / 1000);
  it.each([
    ["Certify", { issue: { valid_to_s: end } }],
    ["Listing", { list: { to_s: end } }],
    ["Order", { place: { open_until_s: end } }],
    ["Hold", { place: { expires_s: end } }],
    ["Key", { add: { not_after_s: end } }],
    ["Key", { rotate: { overlap_until_s: end } }],
    ["Contract", { sign: { licence: { to_s: end }, milestones: [{ due_s: end }] } }],
    ["PeriodClose", { to_s: end }],
  ])("shows the last valid day of %s", (name, fields) => {
    const type = recordTypes.find(({ body }) => body.name === name)?.body as MessageType<object>;
    const record = readRecord(buildRecord(type, fields, { author: publicKey(new Uint8Array(32)) }));
    for (const language of ["en", "zh"] as const) {
      const text = recordSentence(record, { language });
      expect(text).toContain("2027-12-31");
      expect(text).not.toMatch(/2028|before|之前/);
    }
  });

  it("shows what nobody sees", () => {
    const order = { payee: "a\u202eb\u200bc   d\\" };
    expect(sentenceOf(Payout, { order })).toMatch(/^"a\\u\{202E\}b\\u\{200B\}c\\\{3 blanks\}d\\\\" is paid/);
  });

  it("is missing when neither money nor rights move", () => {
    expect(sentenceOf(AssetRegister, { description: {} })).toBeUndefined();
  });

  it("is what `circula sign` says of each type of record", () => {
    const { records } = readDraft(vector("draft.json"));
    const said = records.map((record) => recordSentence(record)).filter((text) => text !== undefined);
    expect(`${said.join("\n")}\n`).toBe(vector("draft.sentences.txt"));
  });

  it("leaves no English in the Chinese", () => {
    const samples: { name: string; samples: string[] }[] = golden.messages.ledger;
    const author = publicKey(new Uint8Array(32));
    for (const { body } of recordTypes) {
      for (const sample of samples.find(({ name }) => name === body.name)?.samples ?? []) {
        const record = buildRecord(body as MessageType<object>, decode<object>(body, hexToBytes(sample)), {
          author,
        });
        const text = recordSentence(readRecord(record), { language: "zh" }) ?? "";
        // What the sample says, in quotes or as codes, and hex.
        const own = text.replaceAll(
          /"[^"]*"|\\\{\d blanks\}|\b(?:currency|purposes|oid|[0-9a-f]{16,})\b/g,
          "",
        );
        expect(own, text).not.toMatch(/[a-z]{3}/);
      }
    }
  });
});
