// The manual describes the code, and is not an input of the build.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { effectTypes, recordTypes, subjectKinds } from "../src/generated/messages.ts";
import { stateTypeOf } from "../src/proof/subject_key.ts";

const root = new URL("../../../", import.meta.url);
const read = (path: string) => readFileSync(new URL(path, root), "utf8");
const matches = (text: string, pattern: RegExp) =>
  Array.from(text.matchAll(pattern), (found) => found.slice(1));

describe("docs/reference/formats.md", () => {
  const page = read("docs/reference/formats.md");
  const recordRows = matches(page, /^\| (\d+ [A-Z_]+|built-in) \|(.+?)\| (.+) \|$/gm);
  const subjectRows = matches(page, /^\| (\d+) \| (`(\w+)\/.+?) \| (.+) \|$/gm).map(
    ([number, keys = "", name, messages = ""]) => ({
      kind: `${number} ${name}`,
      keys: matches(keys, /`(\w+\/[^`]+)`/g).flat(),
      messages: matches(messages, /`(\w+)`/g).flat(),
    }),
  );

  it("lists every version of every record type", () => {
    const listed = recordRows.flatMap(([type, bodies = ""]) =>
      matches(bodies, /(?:version (\d+): )?\[`(\w+)`\]/g).map(
        ([version = 1, body]) => `${type} ${version} ${body}`,
      ),
    );
    const defined = recordTypes.map(
      ({ type, name, version, body }) => `${type} ${name} ${version} ${body.name}`,
    );
    expect(listed.sort()).toEqual(defined.sort());
  });

  it("lists every effect", () => {
    const listed = recordRows.flatMap(([, , effects = ""]) => matches(effects, /(\d+) `(\w+)`/g));
    expect(listed.sort()).toEqual(
      Object.entries(effectTypes)
        .map(([type, { name }]) => [type, name])
        .sort(),
    );
  });

  it("lists every subject kind", () => {
    expect(subjectRows.map(({ kind }) => kind)).toEqual(
      subjectKinds.map(({ number, name }) => `${number} ${name}`),
    );
  });

  it("names the message that the SDK decodes for each subject", () => {
    for (const [at, { kind, keys, messages }] of subjectRows.entries()) {
      const defined = subjectKinds[at];
      const types = kind.endsWith(" config") ? keys.map(stateTypeOf) : defined?.fields;
      expect(messages, kind).toEqual(types?.map((type) => type?.name));
      expect(keys, kind).toEqual(expect.arrayContaining([...(defined?.keys ?? [])]));
    }
  });
});

it("builds the binary and the SDK without reading docs/", () => {
  const recipes = [
    "*CMake*",
    "*.cmake",
    "scripts/build",
    "scripts/web",
    "scripts/cmake",
    "scripts/packaging/generate",
  ];
  const sources = ["package.json", "sdk/js/scripts", "sdk/js/src", "web", ":!*tests/*", ":!*.md"];
  const mentions = execFileSync("git", ["grep", "--untracked", "-Iw", "docs", "--", ...recipes, ...sources], {
    cwd: root,
    encoding: "utf8",
  });
  const outsideComments = mentions
    .split("\n")
    .filter((line) => /\bdocs\b/.test(line.replace(/[: ](\/\/|\/\*\*?|\*|#) .*/, "")));
  // Packages ship the manual.
  expect(outsideComments).toEqual([
    'package.json:    "docs/**/*.md",',
    expect.stringContaining("Package.cmake:install(DIRECTORY docs "),
  ]);
});
