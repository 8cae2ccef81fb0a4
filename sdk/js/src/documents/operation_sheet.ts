// The values of definitions/documents/operation.html.
import type { OperationReport } from "../content/operation_report.ts";
import { amountText } from "../values/amount.ts";
import { unitPriceText } from "../values/unit_price.ts";
import { type DocumentLanguage, operationWords, word } from "../values/words.ts";
import { shareText, type Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

const named = ({ id, name }: OperationReport["operator"]) => ({ id, name: visibleText(name) });

export function operationValues(report: OperationReport, language: DocumentLanguage): Values {
  const label = operationWords(language);
  const { currency } = report;
  return {
    label,
    operation: report.operation_id,
    year: report.year,
    department: named(report.department),
    operator: named(report.operator),
    first: report.first_day,
    last: report.last_day,
    resources: report.resources.map(named),
    products: report.products.map(({ price_cap_micros: micros, unit, ...product }) => ({
      ...named(product),
      cap: micros
        ? `${unitPriceText(BigInt(micros), currency)} / ${word(language, "terms", unit)}`
        : label.no_price_cap,
    })),
    figures: report.figures.map((one) => ({
      item: label[one.item],
      figure: "ppm" in one ? shareText(one.ppm) : amountText(BigInt(one.amount_minor), currency),
      total: one.item === "income" || one.item === "revenue_cap",
    })),
    conclusion: label[report.conclusion],
  };
}
