import type { NodesAnswer } from "../../api_types.ts";
import { language } from "../../language.ts";

/** How the ledger is. The sentences after it say what to do first, which the page Nodes shows with its reason. */
export function firstSentence(summary: NodesAnswer["summary"]): string {
  const end = language() === "zh" ? "。" : ".";
  return `${summary[language()].split(/\. |。/)[0]}${end}`;
}
