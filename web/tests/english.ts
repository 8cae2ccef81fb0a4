/** Runs of three or more English words. Quoted values and commands do not count. */
export const englishIn = (text: string): string[] =>
  text
    .replace(/`[^`]*`|“[^”]*”|"[^"]*"|\bcircula( [!-~]+)+/g, "…")
    .match(/\b[A-Za-z][a-z']*( [a-z']+\b){2,}/g) ?? [];
