import { expect, test } from "vitest";
import type { Catalogue, Words } from "../src/language.ts";

const files = import.meta.glob<{ words: Catalogue<Words> }>("../src/**/words.ts", { eager: true });

test.each(Object.entries(files))("%s says everything in English and in Chinese", (_, { words }) => {
  compare(words.en, words.zh as Words, "");
});

function compare(en: Words, zh: Words, place: string): void {
  expect(Object.keys(zh), place).toEqual(Object.keys(en));
  for (const [name, text] of Object.entries(en)) {
    const other = zh[name];
    const here = `${place}${name}`;
    expect(typeof other, here).toBe(typeof text);
    if (typeof text === "object") compare(text, other as Words, `${here}.`);
    if (typeof text === "string") expect(text.trim() && (other as string).trim(), here).not.toBe("");
  }
}
