// A program that was written against a release finds every value that it imports.
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, it } from "vitest";

const root = new URL("../../../", import.meta.url);
const released = new URL("../shared/released/", root);
const readJson = (path: string) => JSON.parse(readFileSync(new URL(path, root), "utf8"));
const entryPoints: Record<string, { default: string }> = readJson("package.json").exports;
// The public values by subpath. A release's own list covers only the main entry point.
const subpaths: Record<string, string[]> = readJson("sdk/js/tests/released_exports.json");

const modules = new Map<string, Record<string, unknown>>();
for (const [entryPoint, { default: built }] of Object.entries(entryPoints)) {
  const source = new URL(built.replace("/dist/", "/src/").replace(/\.js$/, ".ts"), root);
  modules.set(entryPoint, await import(source.href));
}
const missing = (entryPoint: string, names: string[]) =>
  names.filter((name) => modules.get(entryPoint)?.[name] === undefined);

it.skipIf(!existsSync(released)).each([
  ["0.2.0", "42b35b3"],
  ["0.3.0", "550f5a5"],
  ["0.4.0", "812d8a4"],
])("exports everything that %s exported (needs ../shared/released)", (_version, commit) => {
  const file = new URL(`${commit}/sdk-exports.txt`, released);
  const names = readFileSync(file, "utf8").trim().split(/\s+/);
  expect(names).toContain("verify");
  expect(missing(".", names)).toEqual([]);
});

it.each(Object.entries(subpaths))("keeps the released exports of %s", (subpath, names) => {
  expect(missing(subpath, names)).toEqual([]);
});

// These entry points use `export *`. Put a new private name into a module that their index.ts does not list.
it.each(Object.entries(subpaths))("exports only the listed values and types from %s", (subpath, values) => {
  const path = fileURLToPath(new URL(`sdk/js/src/${subpath}/index.ts`, root));
  const program = ts.createProgram([path], { module: ts.ModuleKind.Preserve, noLib: true, types: [] });
  const checker = program.getTypeChecker();
  const module = checker.getSymbolAtLocation(program.getSourceFile(path) as ts.SourceFile) as ts.Symbol;
  const types: string[] = readJson("sdk/js/tests/released_types.json")[subpath];
  expect(
    checker
      .getExportsOfModule(module)
      .map(({ name }) => name)
      .sort(),
  ).toEqual([...values, ...types].sort());
});

it("has a list of exports for every entry point", () => {
  expect([".", ...Object.keys(subpaths)]).toEqual(Object.keys(entryPoints));
});
