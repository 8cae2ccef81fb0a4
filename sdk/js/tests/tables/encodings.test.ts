// Short files with real titles, which give a detector the least evidence.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { readTables } from "../../src/tables/index.ts";
import { program } from "../client/rehearsal.ts";
import { readWithBinary, readWithSdk } from "./readers.ts";

const listings = new URL("../../../../../shared/data/china-listings/shanghai.csv", import.meta.url);

describe.skipIf(!program || !existsSync(listings)).each([
  ["SDK", readWithSdk],
  ["binary", readWithBinary],
])("the %s (needs CIRCULA_BIN and ../shared/data)", (_, read) => {
  /** How many of 300 files are refused. Every other one must equal its copy in UTF-8. */
  function refusals(headings: string, encoding: string): number {
    const titles = new Set(
      readTables(readFileSync(listings))[0]?.rows.map(({ cells }) => cells[0]?.text ?? ""),
    );
    const texts = [...titles]
      .filter((title) => /^\p{Script=Han}+$/u.test(title))
      .slice(0, 300)
      .map((title) => `${headings}\r\n${title},100\r\n`);
    expect(texts).toHaveLength(300);
    const converted = execFileSync("iconv", ["-f", "utf-8", "-t", "gb18030"], { input: texts.join("\0") });
    const files =
      encoding === "gb18030"
        ? converted
            .toString("latin1")
            .split("\0")
            .map((bytes) => Buffer.from(bytes, "latin1"))
        : texts.map((text) => Buffer.from(encoding === "utf-16" ? `\ufeff${text}` : text, "utf16le"));
    const rowsOf = (all: Buffer[]) =>
      read(all.map((bytes) => ({ bytes }))).map(({ tables }) =>
        tables[0]?.startsWith("!") ? undefined : tables.slice(1, 3),
      );
    const [found, clean] = [rowsOf(files), rowsOf(texts.map((text) => Buffer.from(text)))];
    expect(clean).not.toContain(undefined);
    expect(found.map((rows, at) => rows ?? clean[at])).toEqual(clean);
    return found.filter((rows) => !rows).length;
  }

  it("reads GB18030 under Chinese headings", () => expect(refusals("名称,价格", "gb18030")).toBe(0));
  it("reads GB18030 under English headings", () => expect(refusals("Name,Price", "gb18030")).toBe(0));
  it("reads UTF-16 with a byte-order mark", () => expect(refusals("名称,价格", "utf-16")).toBe(0));
  it("reads UTF-16 without one", () => expect(refusals("Name,Price", "utf-16le")).toBe(0));
});
