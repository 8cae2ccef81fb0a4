import { describe, expect, it } from "vitest";
import { bytesOf, toBase64 } from "../../src/crypto/bytes.ts";
import { parseCheckpoint } from "../../src/crypto/checkpoint.ts";
import {
  cosignatureMessage,
  formatVerifierKey,
  parseNote,
  parseVerifierKey,
  verifierKey,
  verifyNote,
} from "../../src/crypto/note.ts";
import { signatureLine, signedNote, testSigner } from "../signed_notes.ts";
import { golden } from "../vectors.ts";

// The example of c2sp.org/signed-note.
const exampleKey = "example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k";
const exampleLine =
  "\u2014 example.com/foo Uw2QOkn8srV1yJGh2VYRlL1Tnagv1YEq6TfXppzi2ONncAlTgK7Ztg1ERYNZXsYjOBH3mFXmRKuwHjG1Yu72IneyaQM=\n";
const example = `This is an example message.\n\n${exampleLine}`;

describe("signed notes", () => {
  it("verify the example of the specification, and no other text", () => {
    const key = parseVerifierKey(exampleKey);
    expect(formatVerifierKey(key)).toBe(exampleKey);
    expect(verifyNote(parseNote(example), [key])).toEqual([{ key, timeS: 0n }]);
    expect(() => verifyNote(parseNote(`x${example}`), [key])).toThrow("does not verify");
  });

  it.each([
    ["", "no empty line"],
    [`text\n${exampleLine}`, "no empty line"],
    ["text\n\n", "no signature"],
    [example.slice(0, -1), "missing final newline"],
    ["text\n\n- example.com/foo Uw2QOkn8\n", "em dash"],
    [`te\txt\n\n${exampleLine}`, "control character"],
    [`te\ud800xt\n\n${exampleLine}`, "UTF-8"],
    ["text\n\n\u2014 a+b Uw2QOkn8\n", "invalid key name"],
    ["text\n\n\u2014  Uw2QOkn8\n", "invalid key name"],
    ["text\n\n\u2014 na\u2028me Uw2QOkn8\n", "invalid key name"],
    ["text\n\n\u2014 name Uw2QOg==\n", "truncated"],
    [example.replace("M=\n", "N=\n"), "base64"], // a spare bit that is not zero
    [`text\n\n${exampleLine.repeat(101)}`, "more than 100"],
  ])("refuse %j", (text, why) => {
    expect(() => parseNote(text)).toThrow(why);
  });

  it("split at the last empty line", () => {
    expect(parseNote(`text\n\nmore\n\n${exampleLine}`).text).toBe("text\n\nmore\n");
  });

  it("count a key once, with its newest time, and unknown ones not at all", () => {
    const text = "origin\n1\nroot\n";
    const log = testSigner("a.example", "log", 1);
    const witness = testSigner("b.example", "cosignature", 2);
    const stranger = testSigner("a.example", "log", 3);
    const lines = [
      signatureLine(text, witness, 50n),
      signatureLine(text, log),
      signatureLine(text, stranger),
      signatureLine(text, witness, 70n),
      signatureLine(text, witness, 60n),
    ];
    expect(verifyNote(parseNote(`${text}\n${lines.join("")}`), [log, witness])).toEqual([
      { key: log, timeS: 0n },
      { key: witness, timeS: 70n },
    ]);
    expect(() => verifyNote(parseNote(signedNote(text, [stranger])), [log, witness])).toThrow(
      "none of its 1 signatures is by a known key",
    );
  });

  it("fall with one bad signature of a known key", () => {
    const log = testSigner("a.example", "log", 1);
    const witness = testSigner("b.example", "cosignature", 2);
    const lines = [signatureLine("text\n", log), signatureLine("another text\n", witness)];
    expect(() => verifyNote(parseNote(`text\n\n${lines.join("")}`), [log, witness])).toThrow(
      "the signature of b.example does not verify",
    );
    const late = signatureLine("text\n", witness, 2n ** 63n);
    expect(() => verifyNote(parseNote(`text\n\n${late}`), [witness])).toThrow("exceeds 2^63 - 1");
  });
});

describe("verifier keys", () => {
  // B + (0, -1), under its right id: outside the prime-order subgroup.
  const weak = verifierKey("weak.example", "log", Uint8Array.of(0x95, ...Array(31).fill(0x99)));

  it.each([
    ["example.com/foo", "name+id+key"],
    [exampleKey.replace("+530d903a", "+630d903a"), "expected id 530d903a"],
    [exampleKey.replace("example.com", "a b"), "spaces"],
    [`${exampleKey}A`, "base64"],
    [`a.example+530d903a+${toBase64(Uint8Array.of(2, ...Array(32).fill(1)))}`, "type 0x01"],
    [formatVerifierKey(weak), "prime-order subgroup"],
  ])("refuse %j", (text, why) => {
    expect(() => parseVerifierKey(text)).toThrow(why);
  });
});

describe("checkpoints", () => {
  const { text, cosignature_message, cosigners } = golden.checkpoint;

  it("read the vector, and have it cosigned", () => {
    expect(parseCheckpoint(text)).toMatchObject({
      origin: "golden.example/ledger",
      size: 6n,
      extensions: [],
    });
    expect(cosignatureMessage(text, BigInt(cosigners[0].time_s))).toEqual(bytesOf(cosignature_message));
  });

  it.each([
    ["origin\n1\n", "three lines"],
    [text.slice(0, -1), "missing final newline"],
    [`${text}\n`, "unexpected empty line"],
    [text.replace("\n6\n", "\n06\n"), "size"],
    [text.replace("\n6\n", `\n${2n ** 64n}\n`), "size"],
    [text.replace("=\n", "\n"), "root"],
  ])("refuse %j", (bad, why) => {
    expect(() => parseCheckpoint(bad)).toThrow(why);
  });
});
