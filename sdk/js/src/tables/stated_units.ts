// Finds the units that a sheet states outside its data: in its name, titles, headings, totals and footnotes.
import { ignores, type TableOptions } from "./options.ts";
import { excerpt, Refusal } from "./refusal.ts";
import { isNoteRow } from "./row_kind.ts";
import type { Sheet } from "./sheet.ts";
import { cellAt, type Row } from "./table.ts";
import { hintsAtUnit, isNoUnit, isSameUnit, noUnit, parseUnit, splitHeading, type Unit } from "./unit.ts";
import { allMatches, findWord, matches, normalized } from "./vocabulary.ts";

export interface StatedUnit {
  readonly text: string;
  /** Absent if the text is not understood. */
  readonly unit?: Unit | undefined;
  /** A currency within a sentence, which can contradict but not decide. */
  readonly isMention?: boolean | undefined;
}

export interface SheetUnit extends StatedUnit {
  readonly unit: Unit;
}

/** Where a unit counts without a label such as "Unit:". "Capital (万元)" beside a figure describes only that figure. */
type Unlabelled = "nowhere" | "alone" | "at the end";

/** Ends with an entry without a unit if the remaining text hints at one. */
function unitsInText(text: string, unlabelled: Unlabelled): StatedUnit[] {
  const form = normalized(text);
  const clauses = allMatches("clause", form);
  const found: StatedUnit[] = [];
  let rest = form;
  let hasLabel = false;
  const take = (phrase: string, counts: boolean): boolean => {
    const unit = parseUnit(phrase);
    if (!unit) return false;
    hasLabel ||= matches("unit_label", phrase);
    if (!counts && !hasLabel) return false;
    // "(K)" is more likely to name a branch.
    if (isNoUnit({ ...unit, exponent: undefined }) && !hintsAtUnit(form)) return false;
    if (!isNoUnit(unit)) found.push({ text: phrase, unit });
    rest = rest.replace(phrase, "|");
    return true;
  };
  for (const [at, clause] of clauses.entries()) {
    const isLast = unlabelled === "at the end" && at + 1 === clauses.length;
    if (take(clause, isLast || (unlabelled !== "nowhere" && clauses.length === 1))) continue;
    for (const pair of allMatches("label_pair", clause)) {
      hasLabel = false;
      take(pair, false);
    }
  }
  for (const name of [...allMatches("currency_mention", rest), ...allMatches("currency_label", rest)])
    found.push({ text: name, unit: { ...noUnit, currency: name }, isMention: true });
  return hintsAtUnit(rest) ? [...found, { text }] : found;
}

const changesFigures = ({ unit }: StatedUnit): boolean => !unit || !!unit.exponent || unit.per !== "";

function unitsInRow({ headings }: Sheet, { cells }: Row): StatedUnit[] {
  const figures = cells.map(({ text }) => matches("figure", normalized(text)));
  const leftmost = figures.includes(true) ? -1 : headings.cells.findIndex(({ text }) => text);
  return cells.flatMap(({ text }, at) => {
    if (figures[at - 1]) return unitsInText(text, "nowhere");
    return unitsInText(text, at <= leftmost ? "at the end" : "alone");
  });
}

/**
 * The units that apply to the whole sheet, whose notes and totals must be in `sheet.reading`. Throws a `Refusal` for a
 * text that may state a unit, but is not understood.
 */
export function sheetUnits(sheet: Sheet, options: TableOptions): SheetUnit[] {
  const units: SheetUnit[] = [];
  const isNews = ({ text, unit, isMention }: StatedUnit): boolean =>
    !ignores(options, text) &&
    !units.some((known) => unit && isSameUnit(known.unit, unit) && (isMention || !known.isMention));
  // A total, or a note between data rows, may describe only a part of the sheet. It cannot introduce a scale.
  const add = (found: readonly StatedUnit[], row = 0, coversSheet = true): void => {
    for (const one of found) {
      if (!isNews(one)) continue;
      if (!one.unit || (!coversSheet && changesFigures(one)))
        throw new Refusal(row ? "unit" : "unit_unknown", { row }, excerpt(one.text));
      units.push({ text: one.text, unit: one.unit, isMention: one.isMention || !coversSheet });
    }
  };
  const reason = ({ number }: Row) => sheet.reading.reasons.get(number);
  const isData = (row: Row): boolean => reason(row) !== "note" && reason(row) !== "total";

  add(unitsInText(sheet.sheet, "at the end"));
  for (const row of sheet.titles) add(unitsInRow(sheet, row), row.number);
  for (const { text } of sheet.headings.cells) {
    if (matches("unit_label_start", normalized(text))) add(unitsInText(text, "nowhere"));
  }
  // A filter also hides the footnotes.
  for (const row of sheet.omitted) {
    if (reason(row) === "hidden" && isNoteRow(sheet, row)) add(unitsInRow(sheet, row), row.number);
  }
  const [first, last] = [sheet.rows.findIndex(isData), sheet.rows.findLastIndex(isData)];
  for (const [at, row] of sheet.rows.entries()) {
    if (!isData(row))
      add(unitsInRow(sheet, row), row.number, (at < first || at > last) && reason(row) === "note");
  }
  // A comment may describe a single cell.
  for (const one of (sheet.annotations ?? []).flatMap((text) => unitsInText(text, "at the end"))) {
    if (isNews(one) && changesFigures(one)) throw new Refusal("unit_annotation", {}, excerpt(one.text));
  }
  return units;
}

/** The units in one column's heading. With `isStrict`, every bracketed note must be understood. */
export function headingUnits(sheet: Sheet, column: number, isStrict: boolean): StatedUnit[] {
  const { name, note } = splitHeading(cellAt(sheet.headings, column).text);
  return [
    ...unitsInText(name, "nowhere"),
    ...allMatches("clause", note).flatMap((text) => {
      const unit = parseUnit(text);
      return unit || (isStrict && !findWord("headings", text).meaning)
        ? { text, unit }
        : unitsInText(text, "nowhere");
    }),
    ...(sheet.remarks[column] ?? []).flatMap((text) => unitsInText(text, "at the end")),
  ];
}
