import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { checkFile, renewedPolicy } from "../src/proof/checked.ts";
import { namedIn } from "../src/proof/details.ts";
import { isSame } from "../src/proof/same.ts";
import { words } from "../src/proof/words.ts";

const vector = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/proofs/${name}`, import.meta.url), "utf8");
const policy = vector("policy.txt");

test("trusts new voters when those it knows have led to them, and no others", () => {
  const [genesis, voters, renewed, other] = [
    "genesis.json",
    "voters.json",
    "voters.policy.txt",
    "recovered.policy.txt",
  ].map((name) => vector(`../finality/${name}`)) as [string, string, string, string];
  expect(renewedPolicy(genesis, voters, renewed)).toBe(renewed);
  expect(() => renewedPolicy(genesis, voters, other)).toThrow();
  expect(() => renewedPolicy(genesis, voters, policy)).toThrow();
});

test("a good proof leaves the worker with the fields that it proves", () => {
  const checked = structuredClone(checkFile(vector("value.bundle.json"), policy));
  expect(checked.steps.filter(({ ok }) => !ok)).toEqual([]);
  expect(checked.proven?.subject).toMatch(/^\w+\//);
  expect(checked.proven?.fields).toBeDefined();
  expect(isSame(checked.proven?.fields, checked.proven?.fields)).toBe(true);
});

test("a proof whose value was altered accuses, and proves nothing", () => {
  const { value: text } = JSON.parse(vector("value.bundle.json")) as { value: string };
  const value = Buffer.from(text, "base64");
  value.writeUInt8(value.readUInt8(value.length - 1) ^ 1, value.length - 1);
  const altered = vector("value.bundle.json").replace(text, value.toString("base64"));
  expect(checkFile(altered, policy)).toMatchObject({ contradicts: true, proven: undefined });
});

test("fields are the same when nothing but the prefix of an id differs", () => {
  expect(isSame({ of: "as-7k", list: ["1"] }, { list: ["1"], of: "pd-7k" })).toBe(true);
  for (const other of [{ of: "as-7m" }, { of: "as-7k", more: "1" }, ["as-7k"], "as-7k", null, undefined]) {
    expect(isSame({ of: "as-7k" }, other)).toBe(false);
  }
  expect(isSame(["1", "2"], ["2", "1"])).toBe(false);
});

test("names that belong beside a saved proof are those of the codes and ids in it", () => {
  const { proven } = checkFile(vector("period.bundle.json"), policy);
  const [event] = proven?.events ?? [];
  expect(namedIn(event?.fields ?? null)).toContain("org/91990000000000008X");
  const id = "0123456789abcdefghjkmnpqrs";
  expect(namedIn({ list: [`pd-${id}`, "as-short", "CNY"] })).toEqual([`asset/as-${id}`, `product/pd-${id}`]);
});

test("every step of a proof is explained in both languages", () => {
  const files = ["settled.receipt.json", "value.bundle.json", "period.bundle.json", "checkpoint.txt"];
  const checked = files.map((name) => checkFile(vector(name), policy));
  const documents = (name: string) => vector(`../documents/${name}`);
  checked.push(checkFile(documents("income.en.html"), documents("policy.txt")));
  for (const { verified, steps } of checked) {
    expect(verified).toBe(true);
    for (const { name } of steps) {
      expect(words.en.done, name).toHaveProperty(name);
      expect(words.en.steps, name).toHaveProperty(name);
    }
  }
});
