import type { Code } from "circula";
import { outcomes } from "circula/internal";
import { words } from "./words.ts";

/** A newer node can report a code that is unknown here. */
export const outcomeOf = (code: string) =>
  Object.hasOwn(outcomes, code) ? outcomes[code as Code] : undefined;

/** The web UI's own remedy in the reader's language, or else the outcome table's in English. */
export function remedyFor(code: string): string {
  const remedies: Readonly<Record<string, string>> = words().remedies;
  const outcome = outcomeOf(code);
  return outcome ? (remedies[code] ?? outcome.remedy) : words().unknownRemedy;
}
