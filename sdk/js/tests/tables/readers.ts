// Runs the SDK's and the binary's table readers, and describes their results as comparable lines of text.
import { execFileSync } from "node:child_process";
import { dirname, join } from "node:path";
import { readStatement, type Statement } from "../../src/reconciliation/index.ts";
import type { Profile } from "../../src/reconciliation/read_options.ts";
import { type Cell, isoDate, Refusal, readTables, type Table } from "../../src/tables/index.ts";
import { program } from "../client/rehearsal.ts";

export interface Input {
  readonly bytes: Uint8Array;
  readonly encoding?: string;
  readonly profile?: Profile;
  readonly currency?: string;
  readonly skipRows?: readonly number[];
}

/** A refusal is one line that starts with "!". */
export interface Outcome {
  readonly tables: string[];
  readonly statement: string[];
}

const defaults = { encoding: "", profile: {}, currency: "CNY", skipRows: [] };

export const readWithSdk = (inputs: readonly Input[]): Outcome[] =>
  inputs.map((input) => {
    const { bytes, encoding, profile, ...options } = { ...defaults, ...input };
    return outcome(
      orRefusal(() => readTables(bytes, encoding)),
      orRefusal(() => readStatement(bytes, { ...profile, ...options })),
    );
  });

/** `read_tables` is built with the tests, from tests/tables. Returns its JSON for each input. */
export function binaryResults(inputs: readonly Input[]): string[] {
  const requests = inputs.map(({ bytes, ...options }) =>
    JSON.stringify({ ...defaults, ...options, hex: Buffer.from(bytes).toString("hex") }),
  );
  const output = execFileSync(join(dirname(program), "read_tables"), {
    input: requests.join("\n"),
    encoding: "utf8",
    env: { ...process.env, CIRCULA_LANG: "en" },
    maxBuffer: 2 ** 29,
  });
  return output.trimEnd().split("\n");
}

export const readWithBinary = (inputs: readonly Input[]): Outcome[] =>
  binaryResults(inputs).map((line) => {
    const { tables, statement } = JSON.parse(line, (key, value) =>
      key === "reading" ? { lines: () => value.split("\n").filter(Boolean) } : value,
    );
    return outcome(tables, statement);
  });

/** For messages: masks unusual quoted text, because the command escapes more characters than a page. */
export const withoutEscapes = (message: string): string =>
  message.replaceAll(/"(?:[^"\\]|\\.)*"/gs, (quoted) =>
    /\\| {2}|[^ -~\u00c0-\u00ff\u4e00-\u9fa5\uff01-\uff5e]/.test(quoted) ? '"…"' : quoted,
  );

/** Reproduces a failure. */
export const inputText = ({ bytes, ...options }: Input): string =>
  JSON.stringify({ ...options, base64: Buffer.from(bytes).toString("base64") });

function orRefusal<Result>(read: () => Result): Result | string {
  try {
    return read();
  } catch (fault) {
    if (fault instanceof Refusal) return fault.message;
    throw fault;
  }
}

const outcome = (tables: Table[] | string, statement: Statement | string): Outcome => ({
  tables: typeof tables === "string" ? [`! ${tables}`] : tables.flatMap(tableLines),
  statement: typeof statement === "string" ? [`! ${statement}`] : statementLines(statement),
});

const words = (...all: unknown[]): string => all.filter(Boolean).join(" ");
export const columnName = (column: number): string =>
  (column >= 26 ? columnName(Math.floor(column / 26) - 1) : "") + String.fromCharCode(65 + (column % 26));

const cellText = ({ text, lines, isNumber, isStruck, isError, format }: Cell): string =>
  words(
    isNumber ? text : JSON.stringify(text),
    lines && `lines=${JSON.stringify(lines)}`,
    isStruck && "struck",
    isError && "error",
    format?.unit && `unit=${format.unit}`,
    format?.scale && `scale=${format.scale}`,
    format && format.decimals >= 0 && `decimals=${format.decimals}`,
    format && format.width > 1 && `width=${format.width}`,
    format?.isPercent && "percent",
    format?.isDate && "date",
    format?.hidesValue && "hides",
  );

const tableLines = (table: Table): string[] => [
  words("table", table.sheet, table.encoding, table.isHidden && "hidden", table.has1904Dates && "1904"),
  ...table.rows.map(({ number, isHidden, cells }) =>
    words(`${number}:`, isHidden && "(hidden)", cells.map(cellText).join(" | ")),
  ),
  ...[...(table.hiddenColumns ?? [])].map((column) => `hidden ${columnName(column)}`),
  ...(table.merges ?? []).map(
    (one) =>
      `merged ${columnName(one.firstColumn)}${one.firstRow}:${columnName(one.lastColumn)}${one.lastRow}`,
  ),
  ...(table.annotations ?? []).map((text) => `annotation ${text}`),
  ...(table.fault ? [`fault ${table.fault.message}`] : []),
];

export const statementLines = ({ lines, period, balances, gaps, reading }: Statement): string[] => [
  ...lines.map(({ row, day, amountMinor, references }) =>
    ["line", row, isoDate(day), amountMinor, ...references].join(" "),
  ),
  ...(period ? [`period ${isoDate(period.first)} ${isoDate(period.last)}`] : []),
  ...(balances ? [`balances ${balances.openingMinor} ${balances.closingMinor}`] : []),
  ...gaps.map(({ row, statedMinor, computedMinor }) => `gap ${row} ${statedMinor} ${computedMinor}`),
  ...reading.lines("en"),
];
