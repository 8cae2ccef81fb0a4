import { describe, expect, it } from "vitest";
import { formatVerifierKey } from "../../src/crypto/note.ts";
import { acceptCheckpoint, formatPolicy, parsePolicy } from "../../src/crypto/policy.ts";
import { signedNote, testSigner } from "../signed_notes.ts";

const origin = "ledger.example/main";
const text = `${origin}\n7\n${"A".repeat(43)}=\n`;
const log = testSigner(origin, "log", 1);
const names = ["x1", "x2", "x3", "y1", "y2"];
const witnesses = names.map((_, i) => testSigner(`${origin}/node/${i}`, "cosignature", 10 + i));
const witness = (i: number) => witnesses[i] ?? log;
const vkey = (i: number) => formatVerifierKey(witness(i));
const head = `log ${formatVerifierKey(log)}\n${names.map((name, i) => `witness ${name} ${vkey(i)}\n`).join("")}`;

const policyOf = (rules: string) => parsePolicy(head + rules);
const signedBy = (...signers: number[]) => signedNote(text, [log, ...signers.map(witness)]);

describe("trust policies", () => {
  it("count nested groups", () => {
    const nested = policyOf("group X 2 x1 x2 x3\ngroup Y any y1 y2\ngroup both all X Y\nquorum both\n");
    expect(parsePolicy(formatPolicy(nested))).toEqual(nested);
    const accepts =
      (...signers: number[]) =>
      () =>
        acceptCheckpoint(nested, signedBy(...signers));
    expect(accepts(0, 2, 4)()).toMatchObject({
      checkpoint: { origin, size: 7n },
      cosigners: [{ name: "x1" }, { name: "x3" }, { name: "y2", timeS: 1000n }],
    });
    expect(accepts(0, 1, 2)).toThrow("both needs 2 of 2, found 1; missing: Y");
    expect(accepts(0, 3, 4)).toThrow("missing: X");
    expect(accepts(0, 0, 3)).toThrow("missing: X"); // a repeated line counts once
  });

  it("ask for a listed key of the log", () => {
    const none = policyOf("quorum none\n");
    expect(acceptCheckpoint(none, signedBy()).cosigners).toEqual([]);
    expect(() => acceptCheckpoint(none, signedNote(text, [witness(0)]))).toThrow("not signed by any key");
    expect(() => acceptCheckpoint(none, signedNote(text, [testSigner(origin, "log", 2)]))).toThrow(
      "known key",
    );
    const elsewhere = text.replace(origin, "elsewhere.example");
    expect(() => acceptCheckpoint(none, signedNote(elsewhere, [log]))).toThrow("does not list the log");
  });

  it("allow blanks, comments and addresses", () => {
    const blanks = `# trust\n\n \t\n\tlog  ${formatVerifierKey(log)} https://a.example\n  # more\nquorum none\t\n`;
    expect(parsePolicy(blanks).logs).toMatchObject([{ url: "https://a.example" }]);
  });

  it.each([
    ["", "no quorum"],
    ["quorum x9\n", "line 7: x9 is not defined above"],
    ["quorum x1\nquorum x1\n", "line 8: duplicate quorum line"],
    ["quorum x1 x2\n", "line 7"],
    ["quorum x1", "line 7: missing final newline"],
    ["group g 2 x1\nquorum g\n", "1 to 1"],
    ["group g 0 x1\nquorum g\n", "1 to 1"],
    ["group g 01 x1\nquorum g\n", "1 to 1"],
    ["group g all\nquorum g\n", "line 7"],
    ["group g all x1 x1\nquorum g\n", "already belongs to a group"],
    ["group g all x1\ngroup h all x1 g\nquorum h\n", "already belongs to a group"],
    ["group g all g\nquorum g\n", "g is not defined above"],
    ["group x1 all x2\nquorum x1\n", "already defined"],
    ["group none all x2\nquorum none\n", "reserved"],
    [`witness z ${vkey(0)}\nquorum z\n`, "duplicate witness key"],
    ["witness z\nquorum z\n", "line 7"],
    ["observer x1\nquorum x1\n", "found observer"],
    ["quorum\vx1\n", "unexpected control character"],
    ["quorum x1\r\n", "Windows line endings"],
    [`log ${formatVerifierKey(log)}\n`, "duplicate log key"],
    [`log ${vkey(0)}\n`, "a log key must have type 0x01"],
  ])("refuse %j", (rules, why) => {
    expect(() => policyOf(rules)).toThrow(why);
  });

  it("name a byte-order mark", () => {
    expect(() => parsePolicy(`\ufeff${head}quorum none\n`)).toThrow(
      "line 1: the file begins with a byte-order mark",
    );
  });
});
