import { expect, test } from "vitest";
import { visibleText } from "../src/components/visible_text.ts";

const shown = (text: string) =>
  visibleText(text, (count) => `${count} blanks`)
    .map(({ text: piece, named }) => (named ? `[${piece}]` : piece))
    .join("");

test.each([
  ["Road traffic, Zhejiang, 2026", "Road traffic, Zhejiang, 2026"],
  ["浙江省道路交通数据", "浙江省道路交通数据"],
  ["<b>valid</b>", "<b>valid</b>"],
  ["a\u202eb", "a[U+202E]b"],
  ["a\u200bb\u3164c\u00add", "a[U+200B]b[U+3164]c[U+00AD]d"],
  ["grade: 5\ngrade: 1", "grade: 5[↵]grade: 1"],
  [`Map${" ".repeat(60)}grade: 5`, "Map[60 blanks]grade: 5"],
  [`e${"\u0301".repeat(40)}`, "e[U+0301 × 40]"],
  ["é in two characters: e\u0301", "é in two characters: e\u0301"],
  ["👩‍👩‍👧 family", "👩‍👩‍👧 family"],
  ["❤️ data", "❤️ data"],
  ["a\u200db", "a[U+200D]b"],
])("%j is shown as it is", (text, expected) => {
  expect(shown(text)).toBe(expected);
});
