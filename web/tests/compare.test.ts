import { readFileSync } from "node:fs";
import { beforeEach, expect, test, vi } from "vitest";
import { formatCheckpoint } from "../../sdk/js/src/crypto/checkpoint.ts";
import { treeHead } from "../../sdk/js/src/crypto/log_tree.ts";
import { formatPolicy } from "../../sdk/js/src/crypto/policy.ts";
import { signedNote, testSigner } from "../../sdk/js/tests/signed_notes.ts";
import { checkFile } from "../src/proof/checked.ts";
import { compareWith } from "../src/proof/compare/compare.ts";

// A log with a voter, whose node answers with what it has here.
const origin = "example.org/log";
const [log, voter, stranger] = [
  testSigner(origin, "log", 1),
  testSigner(`${origin}/node/1`, "cosignature", 2),
  testSigner(`${origin}/node/2`, "cosignature", 3),
];
const policy = formatPolicy({
  logs: [{ key: log, url: "" }],
  witnesses: [{ name: "one", key: voter, url: "" }],
  groups: [],
  quorum: "one",
});
const leaves = Array.from({ length: 9 }, (_, at) => new Uint8Array(32).fill(at));
const checkpoint = (size: number, signers = [log, voter], of = leaves, name = origin) =>
  signedNote(
    formatCheckpoint({ origin: name, size: BigInt(size), root: treeHead(of.slice(0, size)), extensions: [] }),
    signers,
  );

const node = vi.hoisted(() => ({ checkpoint: "", tile: new Uint8Array() }));
vi.mock("../src/api.ts", () => ({
  askForText: async () => node.checkpoint,
  askForBytes: async () => node.tile,
}));
vi.mock("../src/proof/check.ts", () => ({ checkProof: async (file: string) => checkFile(file, policy) }));

const tileOf = (of: readonly Uint8Array[]) => Uint8Array.from(of.flatMap((leaf) => [...leaf]));
beforeEach(() => Object.assign(node, { checkpoint: checkpoint(9), tile: tileOf(leaves) }));

const other = [...leaves.slice(1), new Uint8Array(32)];

test("two nodes with one log agree, also when one of them was asked before", async () => {
  expect(await compareWith(checkpoint(9))).toMatchObject({ found: "same" });
  expect(await compareWith(checkpoint(5))).toEqual({ found: "continued", ownSize: 9n, otherSize: 5n });
  node.checkpoint = checkpoint(5);
  expect(await compareWith(checkpoint(9))).toMatchObject({ found: "behind" });
});

test("two logs that the voters have signed contradict each other, and both files are kept", async () => {
  for (const size of [9, 5]) {
    const note = checkpoint(size, [log, voter], other);
    expect(await compareWith(note)).toEqual({ found: "contradiction", own: checkpoint(9), other: note });
  }
});

test("nobody is accused by what the voters have not signed, or what the node has not shown", async () => {
  const found = async (file: string) => (await compareWith(file)).found;
  expect(await found(checkpoint(9, [log, stranger], other))).toBe("otherSigners");
  expect(await found(checkpoint(9).replace("\n9\n", "\n8\n"))).toBe("altered");
  expect(await found(checkpoint(9, [log, voter], other, "example.org/another"))).toBe("otherLog");
  expect(await found("checkpoint")).toBe("noCheckpoint");
  node.tile = tileOf(other);
  expect(await found(checkpoint(5))).toBe("unproven");
  node.checkpoint = checkpoint(9, [log, stranger]);
  expect(await found(checkpoint(9, [log, voter], other))).toBe("ownUnsigned");
});

test("a receipt or another proof has a checkpoint to compare, too", async () => {
  const proofs = new URL("../../tests/vectors/proofs/", import.meta.url);
  for (const name of ["settled.receipt.json", "value.bundle.json", "entry.tlog-proof"]) {
    const { found } = await compareWith(readFileSync(new URL(name, proofs), "utf8"));
    expect(found, name).toBe("otherLog");
  }
});
