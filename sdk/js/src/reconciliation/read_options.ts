import { meaningTables, type TableOptions } from "../tables/options.ts";
import { choices, isMeaningOf } from "../tables/vocabulary.ts";

/** The user's choices for reading a statement, as `circula reconcile --save-profile` writes them. */
export interface Profile extends Omit<TableOptions, "skipRows"> {
  readonly debit_sign?: string;
  readonly account?: string;
}

export interface ReadOptions extends Profile, TableOptions {
  readonly currency: string;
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
          meaning === "ignore" ||
          (typeof meaning === "string" && meaningTables.some((table) => isMeaningOf(table, meaning))),
      );
    if (typeof setting !== "string") return false;
    if (["account", "sheet", "encoding"].includes(key)) return true;
    return Object.entries(choices).some(([name, valid]) => name === key && ["", ...valid].includes(setting));
  });
}

const everyEntry = (value: unknown, isValid: (key: string, entry: unknown) => boolean): boolean =>
  typeof value === "object" &&
  value !== null &&
  !Array.isArray(value) &&
  Object.entries(value).every(([key, entry]) => isValid(key, entry));
