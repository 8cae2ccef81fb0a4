// The values of definitions/documents/assets.html.
import type { AssetLine, AssetReport } from "../content/asset_report.ts";
import { words } from "../generated/documents.ts";
import { amountText } from "../values/amount.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import { minuteText, shareText, type Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

const named = (id: string, name = "") => ({ id, name: visibleText(name) });

export function assetValues(report: AssetReport, language: DocumentLanguage): Values {
  const lineValues = (line: AssetLine): Values => ({
    item: word(language, "asset_items", line.item),
    ...(line.right && { right: word(language, "rights", line.right), share: shareText(line.ppm ?? 0) }),
    ...(line.party && {
      party: named(line.party, line.party_name),
      first: line.first_day,
      last: line.last_day,
    }),
    ...(line.reference && { reference: line.reference }),
    ...(line.currency && { amount: amountText(BigInt(line.amount_minor ?? 0), line.currency) }),
  });
  return {
    ...words[language].asset_notes,
    owner: named(report.holder, report.holder_name),
    year: report.year,
    open: report.provisional,
    proven_for: minuteText(BigInt(report.proven_ms)),
    has_titles: report.titles.length > 0,
    titles: report.titles.map(({ id, name, certificate, last_day, lines }) => ({
      object: named(id, name),
      number: certificate,
      until: last_day,
      lines: lines.map(lineValues),
    })),
    totals: report.totals.map(lineValues),
  };
}
