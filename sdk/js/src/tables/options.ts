// The user's choices for reading a table (docs/reference/tables.md).
import { currencyNamed, findWord, isMeaningOf, normalized } from "./vocabulary.ts";

export interface TableOptions {
  /** By role: a heading, "#3", or "" to ignore the role. */
  readonly columns?: Readonly<Record<string, string | undefined>>;
  /** By text: a direction, a status, a currency code or "ignore". */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly sheet?: string;
  readonly encoding?: string;
  readonly hidden_rows?: string;
  readonly date_order?: string;
  readonly decimal_mark?: string;
  readonly skipRows?: readonly number[];
}

export const meaningTables = ["directions", "statuses", "currencies"] as const;

/** The meanings that the user has given to a text. */
export const givenMeanings = ({ meanings = {} }: TableOptions, text: string): string[] =>
  Object.entries(meanings).flatMap(([word, given]) => (normalized(word) === normalized(text) ? given : []));

/** Empty if the text is unknown. */
export const meaningOf = (
  options: TableOptions,
  table: (typeof meaningTables)[number],
  text: string,
): string =>
  givenMeanings(options, text).find((given) => isMeaningOf(table, given)) ??
  (table === "currencies" ? currencyNamed(text) : findWord(table, text).meaning);

export const ignores = (options: TableOptions, text: string): boolean =>
  givenMeanings(options, text).includes("ignore");
