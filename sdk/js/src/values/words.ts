// What the ledger calls its kinds, fields and states, for people: definitions/documents/words.json.
import { words } from "../generated/documents.ts";

export type DocumentLanguage = "en" | "zh";
type WordList = keyof typeof words.en;

/** What a list of words.json has for a name of the ledger; a name that is newer than the list as it stands. */
export function word(language: DocumentLanguage, list: WordList, name: string): string {
  return wordOr(language, list, name, name);
}

export function wordOr(language: DocumentLanguage, list: WordList, name: string, otherwise: string): string {
  const known: Readonly<Record<string, string>> = words[language][list];
  return Object.hasOwn(known, name) ? (known[name] ?? otherwise) : otherwise;
}

/** "open until" of "open_until" */
export function fieldWord(language: DocumentLanguage, name: string): string {
  return wordOr(language, "fields", name, name.replace(/\/.*/, "").replaceAll("_", " "));
}

/** The entry for a name with several meanings, qualified by the first context that has one. */
export function qualifiedKey(list: "fields" | "terms", name: string, contexts: readonly string[]): string {
  return contexts.map((context) => `${name}/${context}`).find((key) => wordOr("zh", list, key, "")) ?? name;
}

/** What a field says in the ledger's own words: "per unit" of "per_unit" */
export function termWord(language: DocumentLanguage, name: string): string {
  return wordOr(language, "terms", name, name.replaceAll("_", " "));
}

/** The labels and notes of an asset report. */
export const assetWords = (language: DocumentLanguage) => ({
  items: words[language].asset_items,
  notes: words[language].asset_notes,
});

/** "a deposit" for "FUNDS_IN" */
export const recordLabel = (language: DocumentLanguage, name: string) => word(language, "records", name);

/** "order placed" for the message name "OrderPlaced" */
export function effectLabel(language: DocumentLanguage, name: string): string {
  const inWords = name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`).trim();
  return wordOr(language, "events", name, inWords);
}

/** Whether a time field of this name, such as "valid_to", is the first instant after a validity period or deadline. */
export function isExclusiveEnd(name: string): boolean {
  return words.ends.some((end) => end === name);
}

/** The labels and notes of an operation's yearly report. */
export const operationWords = (language: DocumentLanguage) => words[language].operation_report;
