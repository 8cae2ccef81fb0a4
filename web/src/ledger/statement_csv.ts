// A statement as CSV, byte for byte as `circula statement --format csv` writes it, in either language of the web UI.

import type { StatementPeriod } from "circula";
import { plainAmount, quotedText } from "circula/internal";
import { csvText, textCell } from "../download.ts";
import { isoDay, type Milliseconds } from "../time.ts";
import { type KnownNames, soldId } from "./Named.tsx";

export interface CsvLine {
  readonly postedMs: Milliseconds | undefined;
  readonly what: string;
  readonly amountMinor: bigint;
  readonly balanceMinor: bigint;
  readonly kind: string;
  readonly group: string;
  /** In hex. */
  readonly product?: string;
  readonly party: string;
  readonly soldMs?: bigint;
  readonly exchange: string;
  /** The id of an object, or of a record in hex. */
  readonly reference: string;
  readonly contract?: string;
  readonly agreement?: string;
  readonly step?: string;
  readonly entry: bigint;
}

export interface Balances {
  readonly period?: StatementPeriod | undefined;
  readonly openingMinor: bigint;
  readonly closingMinor: bigint;
  /** The closing date of a period that has not ended. */
  readonly nowMs: Milliseconds;
}

export const closingMs = ({ period, nowMs }: Balances) =>
  period && Math.min(Number(period.toMs) - 1, Number(nowMs));

const header = [
  "Date",
  "What",
  "Amount",
  "Balance",
  "Currency",
  "Kind",
  "Group",
  "Product",
  "With",
  "Sold on",
  "Exchange",
  "Reference",
  "Contract",
  "Agreement",
  "Place",
  "Log entry",
];

/** A selection of lines has no `balances`, and so no opening and closing rows. */
export function statementCsv(
  lines: readonly CsvLine[],
  currency: string,
  names: KnownNames,
  balances?: Balances,
): string {
  const rows = lines.map((line) => rowOf(line, currency, names));
  if (!balances) return csvText([header, ...rows]);
  const { period, openingMinor, closingMinor } = balances;
  const balance = (ms: Milliseconds | undefined, what: string, minor: bigint) => {
    const cells = [dayCell(ms), what, "", plainAmount(minor, currency), currency];
    return header.map((_, at) => cells[at] ?? "");
  };
  return csvText([
    header,
    balance(period?.fromMs, "opening", openingMinor),
    ...rows,
    balance(closingMs(balances), "closing", closingMinor),
  ]);
}

export const nameAndId = (name: string | undefined, id: string) =>
  name ? `${quotedText(name)} (${id})` : textCell(id);

function rowOf(line: CsvLine, currency: string, names: KnownNames): string[] {
  const { product = "", reference, contract = "", agreement = "", step = "" } = line;
  const named = (key: string, id = key) => nameAndId(names.nameOf(key), id);
  return [
    dayCell(line.postedMs),
    line.what,
    plainAmount(line.amountMinor, currency),
    plainAmount(line.balanceMinor, currency),
    currency,
    line.kind,
    line.group,
    named(product, soldId(product, names)),
    named(line.party),
    dayCell(line.soldMs),
    named(line.exchange),
    reference === "" || reference.includes("-") ? reference : `record ${reference}`,
    contract,
    agreement,
    step,
    String(line.entry),
  ];
}

const dayCell = (ms: Milliseconds | undefined) => (ms ? isoDay(ms) : "");
