// The kinds, columns and messages that `circula import` uses too (definitions/import/README.md).
import type { Shape } from "circula";
import type { Refusal } from "circula/tables";
import definition from "../../../../definitions/import/definition.json";
import texts from "../../../../definitions/import/words.json";
import { csvText } from "../../download.ts";
import { type Language, language } from "../../language.ts";
import { settingHint } from "../../month_end/ReadingOptions.tsx";

type Bilingual = Readonly<Record<Language, string>>;

export interface ImportColumn extends Bilingual {
  readonly name: string;
  readonly type: string;
  /** Only new objects require the column. */
  readonly required?: boolean;
  readonly default?: string;
  readonly headings: readonly string[];
  readonly ckan_headings?: readonly string[];
  readonly loose_headings?: readonly string[];
  /** By precedence: its names in the vocabulary of bank statements. */
  readonly roles?: readonly string[];
  readonly not_in_template?: boolean;
  readonly example: string;
  readonly example_zh?: string;
}

export type Kind = keyof typeof definition.kinds;
export type RowProblem = Shape<"ImportProblem">;

export const { limits, dataset_keys: datasetKeys } = definition;
export const kinds = Object.keys(definition.kinds) as Kind[];
export const pricingUnits = Object.keys(definition.choices.unit);
/** The cell of a price that buyer and seller negotiate. */
export const onRequest = "on request";
export const kindLabel = (kind: Kind) => definition.kinds[kind][language()];
export const columnsOf = (kind: Kind): readonly ImportColumn[] => definition.kinds[kind].columns;
export const columnNamed = (kind: Kind, name: string) => columnsOf(kind).find((one) => one.name === name);

/** The column's headings by precedence, in a file with these headings. */
export function headingsOf(column: ImportColumn, fileHeadings: readonly string[]): string[] {
  const { name, en, zh, headings, ckan_headings = [], loose_headings = [] } = column;
  const isCkan = fileHeadings.includes("name") && fileHeadings.includes("title");
  // Beside "Member code", the heading "Member" has names.
  const usual = column.type === "organisation" ? [en, zh, ...headings, name] : [name, en, zh, ...headings];
  return [...(isCkan ? ckan_headings : []), ...usual, ...loose_headings];
}

/** The message is in the page's language. */
export class UnusableFile extends Error {}

/** A newer node can report a name that has no text here. */
export function importWord(table: keyof typeof texts, name: string): string {
  const known: Readonly<Record<string, Bilingual>> = texts[table];
  return known[name]?.[language()] ?? name;
}

export const rowProblem = (
  column: string,
  problem: keyof typeof texts.problems,
  value = "",
  detail = "",
): RowProblem => ({ column, problem, value, detail });

/** A refusal of the table reader. `problem` classifies it for programs. */
export const tableProblem = (
  column: string,
  problem: string,
  value: string,
  refusal: Refusal,
): RowProblem => ({
  column,
  problem,
  value,
  detail: refusal.reason[language()] + settingHint(refusal, "resolveInImport"),
  cause: "table",
});

export function templateText(kind: Kind): string {
  const columns = columnsOf(kind).filter((column) => !column.not_in_template);
  return csvText([
    columns.map((column) => column[language()] + (column.required ? "*" : "")),
    columns.map(({ example, example_zh = example }) => (language() === "zh" ? example_zh : example)),
  ]);
}

/** "?rows=DIGEST" opens the rows that an exchange has sent to their owner. */
export const sentDigest = (query: URLSearchParams) => query.get("rows")?.match(/^[0-9a-f]{64}$/)?.[0];
