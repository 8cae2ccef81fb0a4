// The same file as `circula report assets --format csv`.
import type { AssetLine, AssetReport, ReportedTitle } from "circula";
import { assetWords, plainAmount } from "circula/internal";
import { csvText } from "../../download.ts";
import { nameAndId } from "../statement_csv.ts";

const headings =
  "As of,Title,Certificate,Valid through,Item,Right,Share,Counterparty,Reference,First day,Last day,Appraised value (not book value),Secured debt,Income,Currency";

export function assetCsv({ as_of, titles, totals }: AssetReport): string {
  const row = (line: AssetLine, title?: ReportedTitle) => {
    const { item, ppm, party, amount_minor = "0", currency } = line;
    const amounts = ["valuation", "pledge", "income"].map((column) =>
      currency && item.endsWith(column) ? plainAmount(BigInt(amount_minor), currency) : "",
    );
    return [
      as_of.slice(0, 10),
      title && nameAndId(title.name, title.id),
      title?.certificate,
      title?.last_day,
      assetWords("en").items[item],
      line.right,
      ppm ? `${ppm / 10_000}%` : "",
      party && nameAndId(line.party_name, party),
      line.reference,
      line.first_day,
      line.last_day,
      ...amounts,
      currency,
    ].map((cell) => cell ?? "");
  };
  return csvText([
    headings.split(","),
    ...titles.flatMap((title) => title.lines.map((line) => row(line, title))),
    ...totals.filter(({ item }) => item === "other_income").map((line) => row(line)),
  ]);
}
