// The word lists, patterns and limits that the binary uses too. The files of this folder mirror readers/tables.

import { vocabulary } from "../generated/table_vocabulary.ts";
import { currencyDecimals } from "../generated/values.ts";
import { inEitherScript, simplified } from "./scripts.ts";

export const { limits, choices } = vocabulary;
export type Role = keyof typeof vocabulary.headings;
export const roles = Object.keys(vocabulary.headings) as Role[];
export const encodings = Object.keys(vocabulary.encodings);
export type WordTable =
  | "headings"
  | "directions"
  | "statuses"
  | "currencies"
  | "labels"
  | "months"
  | "scales"
  | "measures"
  | "encodings"
  | "built_in_formats";
type Pattern = keyof typeof vocabulary.patterns;

interface Word {
  /** Empty if the word is unknown. */
  readonly meaning: string;
  readonly rank: number;
}

export const singleSpaced = (text: string): string =>
  text.replaceAll(/[\p{Zs}\t-\r]+/gu, " ").replaceAll(/^ | $/g, "");

/** NFKC and upper case, with single spaces. */
export function normalized(text: string): string {
  if (/^[!-~]*$/.test(text)) return text.toUpperCase();
  const capitals = singleSpaced(text).normalize("NFKC").toUpperCase();
  return singleSpaced(
    capitals.replaceAll(/[\p{Pd}\u2212]/gu, "-").replaceAll(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ""),
  );
}

/** The form in which words are compared. */
export const wordKey = (text: string): string => normalized(text).replaceAll(/[ \-_./:*]/g, "");

const tables = new Map<WordTable, Map<string, Word>>();

export function findWord(table: WordTable, text: string): Word {
  if (!tables.has(table)) {
    const words = Object.entries(vocabulary[table]).flatMap(([meaning, list]) =>
      list.split("|").map((word, rank): [string, Word] => [wordKey(word), { meaning, rank }]),
    );
    tables.set(table, new Map(words.reverse()));
  }
  return tables.get(table)?.get(simplified(wordKey(text))) ?? { meaning: "", rank: 0 };
}

export const isMeaningOf = (table: WordTable, meaning: string): boolean =>
  Object.hasOwn(table === "currencies" ? currencyDecimals : vocabulary[table], meaning);

/** The ISO 4217 code for a currency's code or name; empty if unknown. */
export const currencyNamed = (text: string): string =>
  isMeaningOf("currencies", wordKey(text)) ? wordKey(text) : findWord("currencies", text).meaning;

/** Also accepts symbols that several currencies share, such as ¥. */
export function denotesCurrency(text: string, currency: string): boolean {
  const symbols: Readonly<Record<string, string>> = vocabulary.symbols;
  return (
    currencyNamed(text) === currency ||
    (symbols[currency]?.split("|") ?? []).map(wordKey).includes(wordKey(text))
  );
}

const patterns = Object.fromEntries(
  Object.entries(vocabulary.patterns).map(([name, source]) => [
    name,
    new RegExp(inEitherScript(source), "u"),
  ]),
) as Record<Pattern, RegExp>;

export const matches = (pattern: Pattern, text: string): boolean => patterns[pattern].test(text);

/** The groups of the first match; empty if there is none. */
export const captures = (pattern: Pattern, text: string): string[] =>
  patterns[pattern]
    .exec(text)
    ?.slice(1)
    .map((group) => group ?? "") ?? [];

/** The first group of every match. */
export const allMatches = (pattern: Pattern, text: string): string[] =>
  [...text.matchAll(new RegExp(patterns[pattern], "gu"))].map(([, group = ""]) => group);
