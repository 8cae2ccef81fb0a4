import { describe, expect, it } from "vitest";
import { bytesOf, fromHex, toHex } from "../../src/crypto/bytes.ts";
import { publicKey } from "../../src/crypto/ed25519.ts";
import { decodeBlock, decodeFrame, isSignedBy } from "../../src/finality/block.ts";
import { BlockFrame } from "../../src/generated/messages.ts";
import { decode } from "../../src/wire/message.ts";
import { golden } from "../vectors.ts";
import { acceptedFlips } from "./flipped.ts";

const bytes = (hex: string) => fromHex(hex) ?? bytesOf("no hex");
const chainId = bytes(golden.genesis.chain_id);
const blocks = [...golden.blocks, golden.configuration_block];
const kinds = ["records", "first of a term", "configuration", "recovery"];

const read = (frame: Uint8Array) => decodeFrame(decode(BlockFrame, frame), chainId);

describe("a block", () => {
  it.each(blocks)("has the header that it is signed with: $hash", (vector) => {
    const { header, hash, bytes: signed } = read(bytes(vector.frame));
    const { height, term, time_ms, proposer, kind, bodies, parent, bodies_root } = vector.fields;
    expect(header).toMatchObject({
      height: BigInt(height),
      term,
      time_ms: BigInt(time_ms),
      proposer,
      bodies,
    });
    expect(header.kind).toBe(kinds[kind]);
    expect([header.parent, header.bodies_root].map(toHex)).toEqual([parent, bodies_root]);
    expect(toHex(signed)).toBe(vector.header);
    // The header ends with config_hash, bodies and bodies_root.
    expect(header.config_hash).toEqual(bytes(vector.header).slice(-68, -36));
    expect(toHex(hash)).toBe(vector.hash);
  });

  it("is stored with its bodies", () => {
    for (const vector of blocks) {
      const { bodies, bodyHashes, hash } = decodeBlock(bytes(vector.stored), chainId);
      expect(toHex(hash)).toBe(vector.hash);
      expect(bodies).toHaveLength(bodyHashes.length);
    }
  });

  it("of another chain is none of this one", () => {
    const frame = decode(BlockFrame, bytes(blocks[0].frame));
    expect(() => decodeFrame(frame, new Uint8Array(32))).toThrow("different chain");
  });

  it("is refused, or not signed, with a bit of its frame flipped", () => {
    const frame = bytes(golden.blocks[0].frame);
    const key = publicKey(bytes(golden.proposer_seed));
    const readSigned = (flipped: Uint8Array) => {
      if (!isSignedBy(read(flipped), key)) throw new Error("not signed");
    };
    expect(() => readSigned(frame)).not.toThrow();
    expect(acceptedFlips(frame, readSigned, 7)).toEqual([]);
  });
});
