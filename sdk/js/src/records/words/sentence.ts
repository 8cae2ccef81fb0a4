// What a record does, in words, for those who sign it: who gives what to whom, how much, and what that means. In English
// `circula sign` says the same. It is made of the record's own bytes: only names are somebody's word.
import { toView } from "../../wire/view.ts";
import type { LedgerRecord } from "../record.ts";
import { Body, type Sentences, type WordNames } from "./body.ts";
import { english } from "./en/index.ts";
import { type Language, phrases } from "./language.ts";
import { shownText } from "./quoted.ts";
import { chinese } from "./zh/index.ts";

export const sentences: { readonly [language in Language]: Sentences } = { en: english, zh: chinese };

const charactersOfId = 9; // "as-" and as much as people type
const codes: WordNames = { organisation: (oid) => oid, object: (id) => id.slice(0, charactersOfId) };

/**
 * Undefined for a record that moves neither money nor rights, that cannot be read, or that is about the chain itself (37
 * GOVERN): its fields say what it does.
 */
export function recordSentence(
  record: LedgerRecord,
  { names = codes, language = "en" }: { names?: WordNames; language?: Language } = {},
): string | undefined {
  if (!record.bodyType || !record.body) return undefined;
  const view = toView(record.bodyType, record.body);
  const body = new Body(view, names, phrases[language]);
  const { type } = record.fields;
  const known = sentences[language];
  const operation = Object.keys(view).find((name) => `${type}.${name}` in known);
  const say = known[operation ? `${type}.${operation}` : type];
  return say && shownText(say(operation ? body.below(operation) : body, body) + phrases[language].fullStop);
}
