// The SDK and the binary find the same cells and the same statement, or the same fault, in mutations of the shared
// vectors (docs/internals/testing.md).
import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { magicOf } from "../../src/tables/file_text.ts";
import { program } from "../client/rehearsal.ts";
import { Mutator, seeds } from "./mutations.ts";
import {
  type Input,
  inputText,
  type Outcome,
  readWithBinary,
  readWithSdk,
  withoutEscapes,
} from "./readers.ts";
import { samples } from "./samples.ts";
import { fixture } from "./workbooks.ts";

function vectorsIn(name: string): Input[] {
  return fixture(name)
    .toString()
    .split("\n\n")
    .map((vector) => {
      const all = (key: string) =>
        vector
          .split("\n")
          .flatMap((line) => (line.startsWith(`${key} `) ? [line.slice(key.length + 1)] : []));
      const [file] = all("file");
      const lines = all("|").map((line) => `${line.replaceAll("\\t", "\t")}\n`);
      return {
        bytes: file ? fixture(file) : Buffer.from(lines.join("")),
        profile: JSON.parse(all("profile")[0] ?? "{}"),
        currency: all("currency")[0] ?? "CNY",
        skipRows: all("skip").map(Number),
      };
    });
}

const names = readdirSync(new URL("../../../../tests/vectors/reconciliation", import.meta.url));
const inputs: Input[] = [
  ...names.filter((name) => name.endsWith(".txt")).flatMap(vectorsIn),
  ...samples.map(({ name, expected, ...input }) => input),
].filter(({ bytes }) => bytes.length > 0 && magicOf(bytes) !== "\xd0\xcf\x11\xe0");
const isZip = ({ bytes }: Input) => magicOf(bytes) === "PK\x03\x04";
const isRefusal = (lines: readonly string[] = []) => lines[0]?.startsWith("!") ?? false;
const workbooks = inputs.filter((input) => isZip(input) && !isRefusal(readWithSdk([input])[0]?.tables));
const texts = inputs.filter((input) => !isZip(input));

/** The command labels camt entries differently, and appends its options to a refusal. */
function comparable(lines: readonly string[], sdkLines: readonly string[]): string[] {
  return lines.map((line, at) => {
    if (/^(\d|line )/.test(line)) return line;
    const message = withoutEscapes(line.replace("! camt entry", "! entry"));
    const ours = withoutEscapes(sdkLines[at] ?? "");
    return ours.startsWith("!") && message.startsWith(ours) ? ours : message;
  });
}

function expectAgreement(given: readonly Input[]): void {
  // The two libraries may detect different encodings in damaged text.
  const mutants = given.map((input) => {
    const encoding = input.encoding || (input.bytes[1] === 0 ? "utf-16le" : "utf-8");
    return { ...input, encoding, profile: { encoding, ...input.profile } };
  });
  const fromBinary = readWithBinary(mutants);
  for (const [at, ours] of readWithSdk(mutants).entries()) {
    for (const part of ["tables", "statement"] satisfies (keyof Outcome)[]) {
      const expected = comparable(ours[part], []);
      const found = comparable(fromBinary[at]?.[part] ?? [], ours[part]);
      if (found.join("\n") !== expected.join("\n"))
        expect.soft(found, inputText(mutants[at] as Input)).toEqual(expected);
    }
  }
}

describe.skipIf(!program).each(seeds)("seed %i (requires CIRCULA_BIN)", (seed) => {
  const mutated = (
    originals: readonly Input[],
    change: (random: Mutator, bytes: Uint8Array) => Uint8Array,
  ) => {
    const random = new Mutator(seed);
    return originals.map((input) => ({ ...input, bytes: change(random, input.bytes) }));
  };
  const edited = (random: Mutator, bytes: Uint8Array) => {
    let text = Buffer.from(bytes).toString();
    for (let edits = 1 + random.below(3); edits > 0; edits -= 1)
      text = text.startsWith("<") ? random.xml(text) : random.csv(text);
    return text;
  };

  it("agrees on edited text", () => {
    const encodings = ["utf8", "utf8", "utf8", "utf8", "utf16le", "latin1"] as const;
    expectAgreement(
      mutated([...texts, ...texts], (random, bytes) =>
        Buffer.from(edited(random, bytes), random.pick(encodings)),
      ),
    );
  });

  it("agrees on damaged text", () => expectAgreement(mutated(texts, (random, bytes) => random.bytes(bytes))));

  it("agrees on tables as formatted workbooks", () =>
    expectAgreement(mutated(texts, (random, bytes) => random.dressedUp(`${Buffer.from(bytes)}\n`))));

  it("agrees on edited workbooks", () =>
    expectAgreement(mutated(workbooks, (random, bytes) => random.workbook(bytes))));

  it("reads or refuses a damaged .xls workbook with the binary", () => {
    const copies = new Array<Input>(200).fill({ bytes: fixture("display.xls") });
    const outcomes = readWithBinary(mutated(copies, (random, bytes) => random.bytes(random.bytes(bytes))));
    expect(new Set(outcomes.map(({ tables }) => isRefusal(tables)))).toEqual(new Set([true, false]));
  });

  // The zip libraries check different fields of an archive's headers, so only one reader may notice the damage.
  it("refuses a damaged archive, or finds the original cells", () => {
    const cellsIn = (lines: string[] = []) => lines.filter((line) => !line.startsWith("annotation"));
    const originals = readWithSdk(workbooks);
    const mutants = mutated(workbooks, (random, bytes) => random.bytes(bytes));
    for (const read of [readWithSdk, readWithBinary]) {
      for (const [at, { tables }] of read(mutants).entries()) {
        if (!isRefusal(tables) && isZip(mutants[at] as Input))
          expect(cellsIn(tables)).toEqual(cellsIn(originals[at]?.tables));
      }
    }
  });
});
