// A program that was written against a release finds every value that it imports.
import { existsSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as sdk from "../src/index.ts";

const released = new URL("../../../../shared/released/42b35b3/sdk-exports.txt", import.meta.url);

it.skipIf(!existsSync(released))("exports everything that 0.2.0 exported (needs ../shared/released)", () => {
  const names = readFileSync(released, "utf8").trim().split(/\s+/);
  expect(names).toContain("verify");
  expect(names.filter((name) => Reflect.get(sdk, name) === undefined)).toEqual([]);
});
