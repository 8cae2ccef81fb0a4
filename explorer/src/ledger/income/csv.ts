import type { KnownNames } from "../Named.tsx";
import { type Balances, statementCsv } from "../statement_csv.ts";
import { wordFor } from "../words.ts";
import { causeOf, kindOf, type Line } from "./lines.ts";

/** The command's values, used in either language. */
const englishKinds = {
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
    what: wordFor(englishKinds, kindOf(line)),
    kind: causeOf(line),
    group: line.place === "account" ? "paid" : line.place,
  }));
  return statementCsv(rows, currency, names, balances);
}
