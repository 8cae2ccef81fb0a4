import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { checkPaths, formatSums, isLitter, parseSums } from "../../src/connector/folder_list.ts";
import { hashFolder } from "../../src/connector/local_folder.ts";
import { LedgerError } from "../../src/values/problem.ts";

const vectors = new URL("../../../../tests/vectors/folder_paths.json", import.meta.url);
const {
  good,
  bad,
  only_earlier,
  litter,
  not_litter,
}: Record<"good" | "bad" | "only_earlier", string[][]> & Record<"litter" | "not_litter", string[]> =
  JSON.parse(readFileSync(vectors, "utf8"));
const sha256 = "ab".repeat(32);
const lines = (...paths: string[]) => paths.map((path) => `${sha256}  ${path}\n`).join("");
const digestOf = (data: string | Uint8Array) => createHash("sha256").update(data).digest("hex");

it.each(good.map((paths) => [paths]))("sorts and reads %j", (paths) => {
  const files = paths.map((path) => ({ path, sha256 }));
  expect(formatSums(files.toReversed())).toBe(lines(...paths));
  expect(parseSums(lines(...paths))).toEqual(files);
});

it.each(bad.map((paths) => [paths]))("refuses %j in either order", (paths) => {
  expect(() => checkPaths(paths)).toThrow(LedgerError);
  expect(() => checkPaths(paths.toReversed())).toThrow(LedgerError);
  expect(() => parseSums(lines(...paths))).toThrow(LedgerError);
});

it.each([
  "",
  lines("b", "a"),
  lines("a").trimEnd(),
  `${lines("a")}\n`,
  lines("a").replace("\n", "\r\n"),
  lines("a").replace("  ", " *"),
  lines("a") + lines("b").toUpperCase(),
])("refuses the list %j", (text) => expect(() => parseSums(text)).toThrow(LedgerError));

it("keeps the names that 0.5.0 has published, and skips only litter", () => {
  for (const paths of only_earlier) {
    checkPaths(paths);
    expect(() => checkPaths(paths, { isNew: true })).toThrow(LedgerError);
  }
  expect([...litter, ...not_litter].filter(isLitter)).toEqual(litter);
});

it("allows 200,000 files, and a list of 40 MiB", () => {
  const paths = Array.from({ length: 200_001 }, (_, at) => `d/${at}`);
  checkPaths(paths.slice(1));
  expect(() => checkPaths(paths)).toThrow("not 200001");
  const long = Array.from({ length: 40 * 4096 }, (_, at) => String(at).padStart(189, "0"));
  checkPaths(long);
  expect(() => checkPaths(long.with(0, "a".repeat(190)))).toThrow("40 MiB");
});

it("hashes a file of several slices, and an empty one", async () => {
  const big = Uint8Array.from({ length: (2 << 20) + 5 }, (_, at) => at % 251);
  const folder = await hashFolder(new Map(Object.entries({ z: new Blob([]), "a/big": new Blob([big]) })));
  expect(folder.digest).toBe(digestOf(`${digestOf(big)}  a/big\n${digestOf("")}  z\n`));
  expect(folder.bytes).toBe(big.length);
});
