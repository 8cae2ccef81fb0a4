import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, it } from "vitest";
import { toHex } from "../../src/crypto/bytes.ts";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { Envelope as EnvelopeMessage, KeyRevoke, Record, Rights } from "../../src/generated/messages.ts";
import { readEnvelope, sealEnvelope } from "../../src/records/envelope.ts";
import { buildRecord, readRecord } from "../../src/records/record.ts";
import { envelopeStatement } from "../../src/records/statement.ts";
import { decode, encode } from "../../src/wire/message.ts";
import { golden } from "../vectors.ts";

const { envelope, genesis } = golden;
const chain = hexToBytes(genesis.chain_id);
const message = hexToBytes(envelope.message);
const records: Uint8Array[] = envelope.records.map(hexToBytes);
const seeds: Uint8Array[] = envelope.seeds.map(hexToBytes);

describe("an envelope", () => {
  it("has the bytes of the vectors, whatever the order of the keys", () => {
    for (const keys of [seeds, seeds.toReversed()]) {
      const sealed = sealEnvelope(chain, records, keys);
      expect(toHex(sealed.bytes)).toBe(envelope.message);
      expect(toHex(sealed.id)).toBe(envelope.envelope_id);
      expect(toHex(sealed.bodyHash)).toBe(envelope.body_hash);
    }
  });

  it("of somebody else is read with its records", () => {
    const read = readEnvelope(message, chain);
    expect(read.records.map(({ id }) => toHex(id))).toEqual(envelope.record_ids);
    expect(read.keys.map(toHex)).toEqual(seeds.map((seed) => toHex(publicKey(seed))).sort());
    expect(
      toHex(
        envelopeStatement(
          chain,
          read.records.map(({ id }) => id),
        ),
      ),
    ).toBe(envelope.statement);
  });

  it("is refused with a byte altered", () => {
    for (let at = 0; at < message.length; at += 5) {
      const altered = message.slice();
      altered[at] = (altered[at] ?? 0) ^ 1;
      expect(() => readEnvelope(altered, chain), `byte ${at}`).toThrow();
    }
  });

  const parts = decode(EnvelopeMessage, message);
  const other = new Uint8Array(32).fill(1);
  const withSignatures = (signatures: typeof parts.signatures) =>
    encode(EnvelopeMessage, { ...parts, signatures });
  it.each<[string, string, Uint8Array, Uint8Array]>([
    ["E_SIG", "for another chain", message, other],
    ["E_CHAIN", "without a chain id", message, other.slice(1)],
    ["E_SUITE", "of another suite", encode(EnvelopeMessage, { ...parts, suite: 2 }), chain],
    ["E_LIMIT", "without records", encode(EnvelopeMessage, { ...parts, records: [] }), chain],
    ["E_SIGNERS", "with a signature less", withSignatures(parts.signatures.slice(1)), chain],
    ["E_SIGNERS", "with signatures in another order", withSignatures(parts.signatures.toReversed()), chain],
    ["E_SIZE", "of more than 1 MiB", new Uint8Array(1024 * 1024 + 1), chain],
    ["E_CANONICAL", "without its end", message.slice(0, -1), chain],
  ])("is refused as %s %s", (code, _, bytes, chainId) => {
    expect(() => readEnvelope(bytes, chainId)).toThrow(expect.objectContaining({ code }));
  });

  it("needs the keys of all who stand in its records, and no other", () => {
    expect(() => sealEnvelope(chain, records, seeds.slice(1))).toThrow("not signed by");
    expect(() => sealEnvelope(chain, records, [...seeds, other])).toThrow(
      "one signature for each author and signer",
    );
  });
});

describe("a record", () => {
  const author = publicKey(new Uint8Array(32).fill(1));
  const signers = [2, 3, 2, 1].map((byte) => publicKey(new Uint8Array(32).fill(byte)));
  const transfer = {
    transfer: { subject: new Uint8Array(16), right: "operation", from: "A", ppm: 1 },
  } as const;

  it("has its signers and expectations in order, each once", () => {
    const expects = [
      { subject: "right/b", version: 2n },
      { subject: "right/a", version: 0n },
    ];
    const { fields, name, body } = readRecord(
      buildRecord(Rights, transfer, { author, signers, expects, createdAtMs: 5n }),
    );
    expect(fields.signers.map(toHex)).toEqual([...new Set(signers.slice(0, 2).map(toHex))].sort());
    expect(fields.expects.map(({ subject }) => String.fromCharCode(...subject))).toEqual([
      "right/a",
      "right/b",
    ]);
    expect(fields).toMatchObject({ type: 11, version: 1, created_at_ms: 5n, expires_at_ms: 604_800_005n });
    expect({ name, body }).toMatchObject({ name: "RIGHTS", body: transfer });
  });

  it("is another one each time, since its nonce is", () => {
    const build = () => toHex(buildRecord(Rights, transfer, { author, createdAtMs: 5n }));
    expect(build()).not.toBe(build());
  });

  it("is refused when its body or a key is wrong", () => {
    expect(() => buildRecord(Rights, {}, { author })).toThrow("body: nothing is chosen of");
    expect(() => buildRecord(KeyRevoke, {}, { author })).toThrow("KeyRevoke is the body of no record");
    expect(() => buildRecord(Rights, transfer, { author: author.slice(1) })).toThrow(
      "author: a public key has 32 bytes",
    );
    const nonce = new Uint8Array(15);
    expect(() => buildRecord(Rights, transfer, { author, nonce })).toThrow("a nonce must be 16 bytes long");
  });

  it("is refused when no node could read its body", () => {
    const to = Array.from({ length: 8200 }, () => ({}));
    expect(() => buildRecord(Rights, { transfer: { to } }, { author })).toThrow("more elements");
  });

  it("of a type that is not known here is kept, without a body", () => {
    const bytes = buildRecord(Rights, transfer, { author });
    const newer = encode(Record, { ...decode(Record, bytes), type: 999 });
    expect(readRecord(newer)).not.toHaveProperty("name");
    const garbled = encode(Record, { ...decode(Record, bytes), body: Uint8Array.of(1) });
    expect(readRecord(garbled)).toMatchObject({ name: "RIGHTS" });
    expect(readRecord(garbled).body).toBeUndefined();
  });
});
