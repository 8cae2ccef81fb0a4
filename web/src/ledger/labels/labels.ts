import type { FieldDefinition } from "circula";
import { capitalised, language } from "../../language.ts";
import { choiceWord, words as ledgerWords, wordFor } from "../words.ts";
import { words } from "./words.ts";

/** "a.b.c", "b.c" and "c". */
export const suffixesOf = (path: string) => path.split(".").map((_, at, parts) => parts.slice(at).join("."));

/** The entry whose key is the longest suffix of `path`. */
export function bySuffix<Entry>(table: Readonly<Record<string, Entry>>, path: string): Entry | undefined {
  const key = suffixesOf(path).find((suffix) => Object.hasOwn(table, suffix));
  return key === undefined ? undefined : table[key];
}

/** `parent` is the path of the message that contains the field. */
export const fieldLabel = (parent: string, { path, label }: FieldDefinition) =>
  bySuffix(words().fields, `${parent}.${path}`) ?? capitalised(label[language()]);

export const optionLabel = (path: string, choice: string) =>
  bySuffix(words().choices, `${path}.${choice}`) ?? capitalised(choiceWord(choice));

/** "Deposit" for "FUNDS_IN". */
export const recordTypeLabel = (name: string | undefined) => wordFor(words().records, name);

export const subjectKindLabel = (kind: string) =>
  capitalised(wordFor({ ...ledgerWords().kinds, ...words().subjects }, kind));

/** The kind, with the part of the id that tells siblings apart: a right's letter, or a version or milestone number. */
export function subjectLabel(kind: string, id: string): string {
  if (kind === "attestation" || kind === "filing") return optionLabel("kind", id.split("/")[1] ?? kind);
  const right = kind === "right" && { H: "holding", U: "use", O: "operation" }[id.slice(-1)];
  if (right) return optionLabel("right", right);
  const part = kind === "config" ? id : /\/([1-9]\d{0,3})$/.exec(id)?.[1];
  return part ? `${subjectKindLabel(kind)} (${part})` : subjectKindLabel(kind);
}
