// Simplified and traditional Chinese characters.
import { vocabulary } from "../generated/table_vocabulary.ts";

/** By character: all its forms, starting with the simplified one. */
const characterForms = new Map(
  vocabulary.scripts.split("|").flatMap((forms) => Array.from(forms, (one) => [one, forms] as const)),
);

/** Replaces the traditional forms of the vocabulary's characters. Words and patterns match either script. */
export const simplified = (text: string): string =>
  text.replaceAll(/\p{Script=Han}/gu, (one) => characterForms.get(one)?.charAt(0) ?? one);

export const inEitherScript = (pattern: string): string =>
  pattern.replaceAll(/\\.|\[(?:\\.|[^\]])*\]|\p{Script=Han}/gu, (part) => {
    const forms = Array.from(part, (one) => characterForms.get(one) ?? one).join("");
    return characterForms.has(part) ? `[${forms}]` : forms;
  });
