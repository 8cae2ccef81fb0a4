import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import * as messages from "../src/generated/messages.ts";

const root = new URL("../../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), "utf8");
const entryPoints: Record<string, { default: string }> = JSON.parse(read("package.json")).exports;
const shown = new Set(
  read("sdk/js/README.md")
    .match(/```.*?```|`[^`]+`/gs)
    ?.join()
    .match(/\w+/g),
);

it.each(Object.entries(entryPoints))(
  "%s exports only values that the manual shows",
  async (_, { default: built }) => {
    const source = new URL(built.replace("/dist/", "/src/").replace(/\.js$/, ".ts"), root);
    const names = Object.keys(await import(source.href));
    expect(names).not.toEqual([]);
    expect(names.filter((name) => !shown.has(name) && !(name in messages))).toEqual([]);
  },
);
