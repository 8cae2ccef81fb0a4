// A program that was written against a release finds every value that it imports.
import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as sdk from "../src/index.ts";

const released = new URL("../../../../shared/released/", import.meta.url);

it.skipIf(!existsSync(released)).each([
  ["0.2.0", "42b35b3"],
  ["0.3.0", "550f5a5"],
])("exports everything that %s exported (needs ../shared/released)", (_version, commit) => {
  const file = new URL(`${commit}/sdk-exports.txt`, released);
  const names = readFileSync(file, "utf8").trim().split(/\s+/);
  expect(names).toContain("verify");
  expect(names.filter((name) => Reflect.get(sdk, name) === undefined)).toEqual([]);
});
