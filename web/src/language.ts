// The pages speak English and Chinese. Each page has its words in a file `words.ts` beside it.

import type { ComponentChildren } from "preact";
import { commonWords } from "./common_words.ts";

export type Language = "en" | "zh";

/** A text, or a function that puts what it is given into one. */
// biome-ignore lint/suspicious/noExplicitAny: a function's own parameters are checked where it is called
type Text = string | ((...parts: any[]) => ComponentChildren);
/** What a sentence inserts, such as a link. */
export type Part = ComponentChildren;
export type Words = { readonly [name: string]: Text | Words };

/** The same words in the other language: neither fewer nor more, and functions that take the same. */
type Translated<W> = {
  readonly [Name in keyof W]: W[Name] extends string
    ? string
    : W[Name] extends (...parts: infer Parts) => infer Result
      ? (...parts: Parts) => Result
      : Translated<W[Name]>;
};

type WithCommon<W> = Translated<W> & Omit<typeof commonWords.en, keyof W>;

export interface Catalogue<W> {
  (): W;
  readonly en: W;
  readonly zh: Translated<W>;
}

/** `const words = inBothLanguages({ title: "Nodes" }, { title: "节点" })`, and in a component `words().title`. */
export function inBothLanguages<const W extends Words>(
  en: W,
  zh: NoInfer<Translated<W>>,
): Catalogue<WithCommon<W>> {
  // A page loads many more catalogues than it shows.
  const merged: Partial<Record<Language, object>> = {};
  const wordsIn = (name: Language) => {
    merged[name] ??= { ...commonWords[name], ...{ en, zh }[name] };
    return merged[name];
  };
  const both = { en: { get: () => wordsIn("en") }, zh: { get: () => wordsIn("zh") } };
  return Object.defineProperties(() => wordsIn(language()), both) as unknown as Catalogue<WithCommon<W>>;
}

const kept = "circula-language";
let chosen: Language | undefined;

export function language(): Language {
  chosen ??= kept in localStorage ? (localStorage[kept] as Language) : preferred();
  return chosen === "zh" ? "zh" : "en";
}

export function chooseLanguage(to: Language): void {
  chosen = to;
  localStorage[kept] = to;
}

function preferred(): Language {
  return navigator.language.toLowerCase().startsWith("zh") ? "zh" : "en";
}

/** For `Intl` and the `lang` of the document. */
export function locale(): "en-GB" | "zh-CN" {
  return language() === "zh" ? "zh-CN" : "en-GB";
}

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
