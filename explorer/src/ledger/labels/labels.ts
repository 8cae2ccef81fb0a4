import type { FieldDefinition } from "circula";
import { language } from "../../language.ts";
import { choiceWord } from "../words.ts";
import { words } from "./words.ts";

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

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
