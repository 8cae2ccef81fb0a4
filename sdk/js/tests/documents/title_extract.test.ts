import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readDocument } from "../../src/documents/parts.ts";
import { verify } from "../../src/index.ts";
import { makeExtract } from "../../src/verify/make_document.ts";
import { verifyEntries } from "../../src/verify/verify.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../../../tests/vectors/documents/title.${name}`, import.meta.url), "utf8");
const policy = vector("policy.txt");
const proofsOf = (name: string) => readDocument(vector(`${name}.v5.html`))?.proofs ?? [];

test.each(["whole.en", "whole.zh", "stranger.en", "frozen.en", "dated.en", "renamed.en", "batched.en"])(
  "the extract %s is rendered as the command line does",
  (name) => {
    const page = vector(`${name}.v5.html`);
    expect(makeExtract(proofsOf(name), policy, name.endsWith("zh") ? "zh" : "en")).toBe(page);
    expect(verify(page, policy).verified).toBe(true);
  },
);

test("a record that shares the signatures of the one before must be in their envelope", () => {
  const file = JSON.parse(proofsOf("batched.en").find((one) => one.includes("circula-entries-1")) ?? "");
  const sharing = file.entries.filter((entry: object) => "paths" in entry);
  expect(sharing).toHaveLength(1);
  expect(verifyEntries(JSON.stringify(file), policy).verified).toBe(true);
  sharing[0].paths.path.reverse();
  expect(verifyEntries(JSON.stringify(file), policy).verified).toBe(false);
});

test.each(["objection/", "reg_order/", "pledged/", "data/", "circula-entries-1"])(
  "an extract needs the proofs of %s",
  (part) => {
    const rest = proofsOf("whole.en").filter(
      (proof) =>
        !proof.includes(`"${part}`) || (part.endsWith("/") && !proof.includes(`"subject": "${part}`)),
    );
    expect(() => makeExtract(rest, policy, "en")).toThrow(/lacks the history|is not proven/);
  },
);

test.each(["index", "entry", "subject", "salt", "effect", "withheld", "record", "signature"])(
  "entry proofs with a changed %s are refused",
  (member) => {
    const proof = proofsOf("whole.en").find((one) => one.includes("circula-entries-1")) ?? "";
    expect(verifyEntries(proof, policy).verified).toBe(true);
    const at = proof.lastIndexOf(`"${member}":"`) + member.length + 4;
    const changed = proof.slice(0, at) + (proof[at] === "1" ? "2" : "1") + proof.slice(at + 1);
    expect(verifyEntries(changed, policy).verified).toBe(false);
  },
);
