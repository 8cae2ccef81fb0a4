import { chineseCsv } from "../chinese_csv.ts";
import type { KnownNames } from "../Named.tsx";
import { type Balances, statementCsv } from "../statement_csv.ts";
import { wordFor } from "../words.ts";
import { causeOf, kindOf, type Line } from "./lines.ts";
import { words } from "./words.ts";

/** The file equals the command's, in either language. */
const commandKinds = {
  tax: "tax",
  fixed: "fixed amount",
  percent: "percentage",
  tiered: "percentage by tiers",
  royalty: "royalty",
  recoup: "investment recouped",
  overflow: "above the cap of another party",
  advance: "advance repaid",
  withhold: "withheld from another party",
  share: "share",
  top_up: "topped up by a guarantor",
  given: "paid as guarantor",
};

export function incomeCsv(lines: readonly Line[], currency: string, names: KnownNames, balances?: Balances) {
  const rows = lines.map((line) => ({
    ...line,
    what: wordFor(commandKinds, kindOf(line)),
    kind: causeOf(line),
    group: line.place === "account" ? "paid" : line.place,
  }));
  return statementCsv(rows, currency, names, balances);
}

export function describe(line: Line): string {
  const say = words();
  const kind = wordFor(say.kinds, kindOf(line));
  return line.isRefund ? say.refund(kind) : kind;
}

export function chineseIncomeCsv(
  lines: readonly Line[],
  currency: string,
  names: KnownNames,
  balances?: Balances,
) {
  const rows = lines.map((line) => ({
    ...line,
    what: `${describe(line)}（${wordFor(words.zh.places, line.place)}）`,
    kind: "",
    group: "",
  }));
  return chineseCsv(rows, currency, names, balances);
}
