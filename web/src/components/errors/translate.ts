// Translates a message by exact lookup. A key has `{}` for each argument. Its translation has `{0}`, or `{0:t}` if the
// argument is a fixed phrase that has an entry of its own.

import type { UserMessage } from "circula";

// A dishonest server can send any JSON.
const maxLength = 4000;
const maxParts = 200;

/** Tells prose from field names, ids and punctuation, which need no entry. */
const hasEnglish = (text: string) => /[a-z]{2} [a-z{]|\} [a-z]{2}/.test(text);

/** Undefined if the message is malformed or too large, or if a part of it would remain in English. */
export function translate(message: unknown, catalogue: ReadonlyMap<string, string>): string | undefined {
  let parts = 0;
  let isUsable = true;
  const giveUp = () => {
    isUsable = false;
    return "";
  };
  const bounded = (text: string) => (text.length > maxLength ? giveUp() : text);

  const lookUp = (id: string) => {
    const key = id.trim();
    const found = catalogue.get(key) ?? (hasEnglish(key) ? giveUp() : key);
    return id.replace(key, () => found);
  };

  const fill = (part: unknown): string => {
    const { id, arguments: values = [] } = (part ?? {}) as Partial<UserMessage>;
    if (typeof id !== "string" || !Array.isArray(values)) return giveUp();
    let next = 0;
    const text = lookUp(bounded(id)).replace(/\{(\d*)(:t)?\}/g, (_, position, isPhrase) => {
      if (++parts > maxParts) return giveUp();
      const value = values[position ? Number(position) : next++];
      if (typeof value !== "string") return fill(value);
      return isPhrase ? lookUp(bounded(value)) : bounded(value);
    });
    return bounded(text);
  };

  const text = fill(message).trim();
  return isUsable ? text : undefined;
}
