// The import page and `circula import` find the same rows in mutations of tests/vectors/tables (docs/internals/testing.md).
import { existsSync, readFileSync } from "node:fs";
import { Refusal } from "circula/tables";
import { expect, test, vi } from "vitest";
import { isWorkbook } from "../../sdk/js/src/tables/table_file.ts";
import { Mutator, seeds } from "../../sdk/js/tests/tables/mutations.ts";
import { binaryResults, type Input, inputText, withoutEscapes } from "../../sdk/js/tests/tables/readers.ts";
import { chooseLanguage } from "../src/language.ts";
import { type Kind, UnusableFile } from "../src/pages/import/definition.ts";
import { suggestedMapping, undecided } from "../src/pages/import/mapping.ts";
import { mapRows, sheetOf } from "../src/pages/import/rows.ts";
import { readSources } from "../src/pages/import/source.ts";
import { program } from "./with_nodes/demo.ts";

vi.stubGlobal("localStorage", {});
chooseLanguage("en");

interface ImportInput extends Input {
  readonly kind: Kind;
}

const fixture = (name: string) =>
  readFileSync(new URL(`../../tests/vectors/tables/${name}`, import.meta.url));

let kind = "";
const inputs = fixture("imports.txt")
  .toString()
  .split("\n\n")
  .map((vector): ImportInput => {
    const all = (key: string) =>
      vector.split("\n").flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length + 1) : []));
    kind = all("import")[0]?.split(" ")[0] ?? kind;
    const [file, ...sheet] = all("file")[0]?.split(" ") ?? [];
    return {
      kind: kind as Kind,
      bytes: file ? fixture(file) : Buffer.from(`${all("|").join("\n")}\n`),
      profile: { sheet: sheet.join(" "), hidden_rows: all("hidden").join() },
    };
  });

/** Undefined if the page refuses the file, or leaves a choice to the user. */
function onPage({ kind, bytes, profile = {} }: ImportInput) {
  try {
    const [source] = readSources(kind, bytes, profile);
    if (source.refusal) return undefined;
    const mapping = suggestedMapping(kind, sheetOf(source, profile));
    const positions = Object.values(mapping.positions);
    if (positions.length === 0 || positions.includes(undecided)) return undefined;
    const { rows, reading } = mapRows(kind, source, mapping, profile);
    return {
      rows: rows.map(({ row, cells, problems }) => ({
        row,
        cells,
        problems: problems.map(({ problem }) => problem),
      })),
      reading: reading.lines("en").map(withoutEscapes),
    };
  } catch (fault) {
    if (fault instanceof Refusal || fault instanceof UnusableFile) return undefined;
    throw fault;
  }
}

function expectSameRows(files: readonly ImportInput[]): void {
  const results = binaryResults(files).map((line) =>
    JSON.parse(line, (key, value) =>
      key === "reading" ? value.split("\n").filter(Boolean).map(withoutEscapes) : value,
    ),
  );
  for (const [at, file] of files.entries()) {
    const isRefused = typeof results[at] === "string";
    expect
      .soft(onPage(file), `${isRefused ? results[at] : ""} ${inputText(file)}`)
      .toEqual(isRefused ? undefined : results[at]);
  }
}

const catalogues = new URL("../../../shared/data/china-listings/", import.meta.url);

test.skipIf(!program || !existsSync(catalogues))(
  "real catalogues (needs CIRCULA_BIN)",
  { timeout: 120_000 },
  () => {
    expectSameRows(
      ["guangzhou", "guiyang", "shanghai"].map((name) => ({
        kind: "products",
        bytes: readFileSync(new URL(`${name}.csv`, catalogues)),
      })),
    );
  },
);

test.skipIf(!program).each(seeds)("seed %i (needs CIRCULA_BIN)", (seed) => {
  const random = new Mutator(seed);
  const mutants = inputs.flatMap((input) => {
    const text = Buffer.from(input.bytes).toString();
    const changed = isWorkbook(input.bytes)
      ? [random.workbook(input.bytes)]
      : [Buffer.from(random.csv(text)), Buffer.from(random.csv(random.csv(text))), random.dressedUp(text)];
    return changed.map((bytes) => ({ ...input, bytes }));
  });
  expectSameRows(mutants);
});
