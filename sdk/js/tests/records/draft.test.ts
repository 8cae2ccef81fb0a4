import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { toHex } from "../../src/crypto/bytes.ts";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { Listing } from "../../src/generated/messages.ts";
import {
  mergeDrafts,
  missingSigners,
  newDraft,
  sealDraft,
  signDraft,
  signersOf,
} from "../../src/records/draft.ts";
import { isDraft, readDraft, writeDraft } from "../../src/records/draft_file.ts";
import { buildRecord } from "../../src/records/record.ts";

const chain = new Uint8Array(32).fill(7);
const [seller, exchange, stranger] = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte)) as [
  Uint8Array,
  Uint8Array,
  Uint8Array,
];
const exchangeKey = toHex(publicKey(exchange));
const oids = new Map([[exchangeKey, "919900000000000018"]]);
const body = { price: { listing: new Uint8Array(16), price_minor: 900_000_000n } };
const record = buildRecord(Listing, body, { author: publicKey(seller), signers: [publicKey(exchange)] });
const draft = newDraft(chain, [record], oids);

describe("a draft", () => {
  it("becomes an envelope when all have signed, in any order and in files of their own", () => {
    const files = [signDraft(draft, exchange), signDraft(draft, seller)].map(writeDraft).map(readDraft);
    const [left = draft, right = draft] = files;
    expect(missingSigners(left)).toEqual([toHex(publicKey(seller))]);
    expect(() => sealDraft(left)).toThrow(`not signed by ${toHex(publicKey(seller))}`);
    const { keys, records } = sealDraft(mergeDrafts(left, right));
    expect(keys.map(toHex)).toEqual(signersOf(draft));
    expect(records[0]?.body).toMatchObject(body);
  });

  it("names whom it asks for", () => {
    expect(() => signDraft(draft, stranger)).toThrow("919900000000000018 (");
    expect(() => signDraft(draft, stranger)).toThrow(expect.objectContaining({ code: "E_DRAFT" }));
  });

  it("is not put together with another one", () => {
    expect(() => mergeDrafts(draft, newDraft(stranger, [record]))).toThrow("different chains");
    expect(() => mergeDrafts(draft, newDraft(chain, [record, record]))).toThrow("different records");
  });
});

describe("the file of a draft", () => {
  const text = writeDraft(signDraft(draft, exchange));

  it("is known by its format", () => {
    expect(isDraft(text)).toBe(true);
    expect(isDraft('{"format": "circula-genesis-1"}')).toBe(false);
    expect(isDraft("no JSON")).toBe(false);
  });

  it("says where its text for people was edited, and goes by the records", () => {
    const edited = readDraft(text.replace('"price_minor": "900000000"', '"price_minor": "900"'));
    expect(edited.edited).toEqual(["view[0].fields.price.price_minor"]);
    expect(edited.records[0]?.body).toMatchObject(body);
    expect(writeDraft(edited)).toBe(text);
    expect(readDraft(text).edited).toEqual([]);
  });

  it("is refused when records, chain or signatures were altered", () => {
    const file = JSON.parse(text);
    const bytes: string = file.records[0];
    const { signatures } = file;
    const altered: [object, string][] = [
      [{ records: [`C${bytes.slice(1, -8)}AAAA${bytes.slice(-4)}`] }, "E_SIG"],
      [{ chain_id: "00".repeat(32) }, "E_SIG"],
      [{ signatures: [{ ...signatures[0], key: "00".repeat(32) }] }, "E_SIG"],
      [{ signatures: [{ ...signatures[0], signature: "AA==" }] }, "E_DRAFT"],
      [{ records: ["AA==="], signatures: [] }, "E_DRAFT"],
      [{ records: ["AAAA"], signatures: [] }, "E_CANONICAL"],
      [{ records: [] }, "E_DRAFT"],
      [{ chain_id: "00" }, "E_DRAFT"],
      [{ format: "circula-draft-3" }, "E_DRAFT"],
    ];
    for (const [change, code] of altered) {
      const other = JSON.stringify({ ...file, ...change });
      expect(() => readDraft(other), other.slice(0, 200)).toThrow(expect.objectContaining({ code }));
    }
  });

  it("is written as the program writes it, with several records and signatures", () => {
    const written = readFileSync(new URL("../../../../tests/vectors/draft.json", import.meta.url), "utf8");
    const read = readDraft(written);
    expect(writeDraft(read)).toBe(written);
    expect(read.edited).toEqual([]);
  });
});
