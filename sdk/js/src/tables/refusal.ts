import { problems } from "../generated/table_problems.ts";
import { limits } from "./vocabulary.ts";

export type Problem = keyof typeof problems;

export interface Location {
  readonly row?: number;
  /** A heading, or an XML element. */
  readonly column?: string | undefined;
  /** `row` counts camt entries. */
  readonly isEntry?: boolean;
}

/** Why a file cannot be read. `message` is in English. */
export class Refusal extends Error {
  override readonly name = "Refusal";
  readonly problem: Problem;
  readonly zh: string;
  /** The message without the row and column. */
  readonly reason: Readonly<Record<"en" | "zh", string>>;
  /** The reading option that resolves it. */
  readonly setting: string | undefined;

  constructor(problem: Problem, { row, column, isEntry }: Location = {}, value = "", detail = "") {
    const texts: { en: string; zh: string; setting?: string } = problems[problem];
    const filled = (text: string): string =>
      text.replaceAll(/\{value\}|\{detail\}/g, (name) => (name === "{value}" ? value : detail));
    const compose = (text: string, place: unknown[], comma: string, colon: string): string =>
      [place.filter(Boolean).join(comma), filled(text)].filter(Boolean).join(colon);
    const heading = column && excerpt(column);
    const en = [
      row && `${isEntry ? "entry" : "row"} ${row}`,
      heading && `${isEntry ? "element" : "column"} ${heading}`,
    ];
    const zh = [
      row && `第 ${row} ${isEntry ? "笔" : "行"}`,
      heading && `${heading} ${isEntry ? "元素" : "列"}`,
    ];
    super(compose(texts.en, en, ", ", ": "));
    this.zh = compose(texts.zh, zh, "，", "：");
    this.reason = { en: filled(texts.en), zh: filled(texts.zh) };
    this.problem = problem;
    this.setting = texts.setting;
  }
}

/** Text from the file for a message: quoted, and shortened if necessary. */
export function excerpt(text: string): string {
  const start = [...text].slice(0, 60).join("");
  return JSON.stringify(start) + (start === text ? "" : "…");
}

export const excerpts = (texts: readonly string[]): string =>
  texts.slice(0, 20).map(excerpt).join(", ") + (texts.length > 20 ? ", …" : "");

export function checkLimit(name: Problem & keyof typeof limits, count: number, where?: Location): void {
  if (count > limits[name]) throw new Refusal(name, where, String(limits[name]));
}

/** Returns the `Refusal` instead of throwing it. */
export function orRefusal<Value>(read: () => Value): Value | Refusal {
  try {
    return read();
  } catch (fault) {
    if (fault instanceof Refusal) return fault;
    throw fault;
  }
}
