import {
  choices,
  currencyNamed,
  findWord,
  isMeaningOf,
  normalized,
  type Role,
} from "../tables/vocabulary.ts";

/** The user's choices for reading a statement, as `circula reconcile --save-profile` writes them. */
export interface Profile {
  /** A heading, "#3", or "" to ignore the role. */
  readonly columns?: Readonly<Partial<Record<Role, string>>>;
  /** By cell text: a direction, a status or a currency code. */
  readonly meanings?: Readonly<Record<string, string>>;
  readonly date_order?: string;
  readonly decimal_mark?: string;
  readonly debit_sign?: string;
  readonly account?: string;
  readonly sheet?: string;
}

export interface ReadOptions extends Profile {
  readonly currency: string;
  readonly skipRows?: readonly number[];
}

const meaningTables = ["directions", "statuses", "currencies"] as const;

/** Empty if the text is unknown. */
export function meaningOf(
  { meanings = {} }: Profile,
  table: (typeof meaningTables)[number],
  text: string,
): string {
  for (const [word, given] of Object.entries(meanings)) {
    if (normalized(word) === normalized(text) && isMeaningOf(table, given)) return given;
  }
  return table === "currencies" ? currencyNamed(text) : findWord(table, text).meaning;
}

export function isProfile(value: unknown): value is Profile {
  return everyEntry(value, (key, setting) => {
    if (key === "columns")
      return everyEntry(
        setting,
        (role, heading) => isMeaningOf("headings", role) && typeof heading === "string",
      );
    if (key === "meanings")
      return everyEntry(
        setting,
        (_, meaning) =>
          typeof meaning === "string" && meaningTables.some((table) => isMeaningOf(table, meaning)),
      );
    if (typeof setting !== "string") return false;
    if (key === "account" || key === "sheet") return true;
    return Object.entries(choices).some(([name, valid]) => name === key && ["", ...valid].includes(setting));
  });
}

const everyEntry = (value: unknown, isValid: (key: string, entry: unknown) => boolean): boolean =>
  typeof value === "object" &&
  value !== null &&
  !Array.isArray(value) &&
  Object.entries(value).every(([key, entry]) => isValid(key, entry));
