import { notes as texts } from "../generated/table_notes.ts";
import { excerpt } from "./refusal.ts";

export type SkipReason = keyof typeof texts.reasons;

export interface Note {
  readonly name: keyof typeof texts.notes;
  /** Ready for display. */
  readonly value: string;
  /** A heading, or empty. */
  readonly column: string;
}

const notesMax = 100;

/** The rows that were left out of a table, and the facts that were applied to the others. */
export class Reading {
  /** By row number. */
  readonly reasons: Map<number, SkipReason>;
  readonly notes: Note[];

  constructor(original?: Reading) {
    this.reasons = new Map(original?.reasons);
    this.notes = [...(original?.notes ?? [])];
  }

  skip(reason: SkipReason, row: number): void {
    this.reasons.set(row, reason);
  }

  /** Ignores a repeated note. */
  add(name: Note["name"], value: string, column = ""): void {
    const isKnown = this.notes.some(
      (one) => one.name === name && one.value === value && one.column === column,
    );
    if (!isKnown && this.notes.length < notesMax) this.notes.push({ name, value, column });
  }

  /** The row numbers by reason, both in ascending order. */
  get skipped(): [SkipReason, number[]][] {
    const rows = [...this.reasons.keys()].sort((a, b) => a - b);
    return [...new Set(this.reasons.values())]
      .sort()
      .map((reason) => [reason, rows.filter((row) => this.reasons.get(row) === reason)]);
  }

  /** One sentence for each note and reason. */
  lines(language: "en" | "zh"): string[] {
    const line = (name: Note["name"], fields: Record<string, string>): string =>
      texts.notes[name][language].replaceAll(/\{(\w+)\}/g, (_, field: string) => fields[field] ?? "");
    return [
      ...this.notes.map(({ name, value, column }) => line(name, { value, column: excerpt(column) })),
      ...this.skipped.map(([reason, rows]) =>
        line("skipped", { value: rowList(rows), reason: texts.reasons[reason][language] }),
      ),
    ];
  }
}

/** "2, 5-9" for ascending numbers, shortened if necessary. */
export function rowList(rows: readonly number[], rangesMax = 20): string {
  const firsts = rows.filter((row, at) => rows[at - 1] !== row - 1);
  const lasts = rows.filter((row, at) => rows[at + 1] !== row + 1);
  const ranges = firsts
    .slice(0, rangesMax)
    .map((first, at) => (first === lasts[at] ? first : `${first}-${lasts[at]}`));
  return ranges.join(", ") + (firsts.length > rangesMax ? `, … (${rows.length})` : "");
}
