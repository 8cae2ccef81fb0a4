// What an auditor says: all of it is out of the report, and nothing of that is proven.
import { turnoverShape } from "../generated/templates.ts";
import { LedgerError } from "../values/problem.ts";
import type { DocumentLanguage } from "../values/words.ts";
import { isJsonObject, type JsonObject, parseJson, writeJson } from "../wire/json_text.ts";
import { filled, type Value, type Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

const counted = ["height", "findings", "blocks", "records", "signatures", "effects", "roots_compared"];
/** An audit counts all findings, but lists no more than this. */
const listedMax = 1000;

/** `text` is what `circula audit --json` has printed. E_FORMAT when it is something else. */
export const auditValues = (text: string): Values => resultValues(readReport(text));

/** The same after the pages on turnover, whose values are in the report's `page`. */
export function turnoverValues(text: string, language: DocumentLanguage): Values {
  const report = readReport(text);
  const { page } = report;
  return {
    ...(shaped(page, turnoverShape) as Values),
    good: textIn(report, "findings") === "0" && textIn(report, "earlier_findings") === "0",
    audit: filled("audit", { ...resultValues(report), [language]: true }),
  };
}

function readReport(text: string): JsonObject {
  const report = parseJson(text);
  if (isJsonObject(report)) return report;
  throw new LedgerError("E_FORMAT", "it is no report of an audit");
}

/**
 * The value, forced into the form of `shape`. Every name is then present, so the template never falls back to an
 * enclosing list, with which a small report could produce a huge page.
 */
function shaped(value: JsonObject[string] | undefined, shape: unknown): Value {
  if (typeof shape === "boolean") return value === true;
  if (typeof shape === "string") return typeof value === "string" ? visibleText(value) : "";
  if (Array.isArray(shape))
    return (Array.isArray(value) ? value : [])
      .filter((item) => isJsonObject(item) && Object.keys(item).length === Object.keys(shape[0]).length)
      .map((item) => shaped(item, shape[0]));
  const members: JsonObject = isJsonObject(value) ? value : {};
  return Object.fromEntries(
    Object.entries(shape as object).map(([name, member]) => [name, shaped(members[name], member)]),
  );
}

function resultValues(report: JsonObject): Values {
  const continued = textIn(report, "continued_from");
  const [details, observed] = [
    findingsIn(report, "details", "rule"),
    findingsIn(report, "observed", "pattern"),
  ];
  return {
    ...Object.fromEntries(counted.map((name) => [name, textIn(report, name)])),
    good: textIn(report, "findings") === "0",
    ...(continued !== "0" && { continued_from: continued }),
    has_details: details.length > 0,
    details,
    has_observed: observed.length > 0,
    observed,
  };
}

function findingsIn(report: JsonObject, list: string, name: string): Values[] {
  const found = report[list];
  if (!Array.isArray(found)) return [];
  if (found.length > listedMax)
    throw new LedgerError("E_FORMAT", `invalid audit report: ${list} has more than ${listedMax} items`);
  return found.filter(isJsonObject).map((finding) => ({
    rule: textIn(finding, name),
    height: textIn(finding, "height"),
    time: textIn(finding, "time"),
    text: textIn(finding, "text"),
  }));
}

/** Numbers as they are; "" for what is not there. */
function textIn(object: JsonObject, name: string): string {
  const { [name]: value } = object;
  if (value === undefined) return "";
  return visibleText(typeof value === "string" ? value : writeJson(value).trim());
}
