// What an auditor says: all of it is out of the report, and nothing of that is proven.
import { LedgerError } from "../values/problem.ts";
import { isJsonObject, type JsonObject, parseJson, writeJson } from "../wire/json_text.ts";
import type { Values } from "./texts.ts";
import { visibleText } from "./visible_text.ts";

const counted = ["height", "findings", "blocks", "records", "signatures", "effects", "roots_compared"];
/** An audit counts all findings, but lists no more than this. */
const listedMax = 1000;

/** `text` is what `circula audit --json` has printed. E_FORMAT when it is something else. */
export function auditValues(text: string): Values {
  const report = parseJson(text);
  if (!isJsonObject(report)) throw new LedgerError("E_FORMAT", "it is no report of an audit");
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
