// Yearly export totals and their thresholds.
import type { Shape } from "circula";
import { count } from "../../amount.ts";
import { subjectFields } from "../queries.ts";
import { words } from "./words.ts";

export type Terms = Required<Shape<"Terms">>;
export type ExportTotals = Required<Shape<"ExportsState">>;

/** Undefined before rules 3. */
export const loadTerms = (signal: AbortSignal) => subjectFields<Terms>("config/terms", signal);

export const thresholdsText = (terms: Terms) =>
  words().thresholds(
    count(terms.export_contract_persons),
    count(terms.export_assessment_persons),
    count(terms.export_assessment_sensitive_persons),
  );

/** The least strict route that these totals allow. For display only: the ledger checks each filing. */
export function minimumRoute(totals: ExportTotals, terms: Terms): Shape<"ExportRoute"> {
  const [persons, sensitive] = [Number(totals.persons), Number(totals.sensitive_persons)];
  if (
    totals.critical_infrastructure ||
    persons >= terms.export_assessment_persons ||
    sensitive >= terms.export_assessment_sensitive_persons
  )
    return "assessment";
  return sensitive > 0 || persons >= terms.export_contract_persons ? "contract" : "exempt";
}
