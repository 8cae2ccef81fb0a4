import type { AssetQuestion } from "../content/asset_report.ts";
import { type BundleFacts, isAnswer } from "../proof/bundle_facts.ts";

import { LedgerError } from "../values/problem.ts";
import { timeTextMs } from "../values/time.ts";
import { verify } from "../verify/verify.ts";
import { askText, type LedgerNode } from "./node.ts";

function queryOf(question: AssetQuestion): Record<string, string> {
  if (question.ask === "period") return { from: timeTextMs(question.fromMs), to: timeTextMs(question.toMs) };
  if (question.ask === "before") return { before: timeTextMs(question.beforeMs) };
  return question.ask === "history" ? { history: "1" } : {};
}

/** Fetches a bundle. Throws E_PROOF unless it verifies against the policy and answers the question. */
export async function proveSubject(
  node: LedgerNode,
  policy: string,
  subject: string,
  question: AssetQuestion,
): Promise<{ proof: string; facts: BundleFacts }> {
  const proof = await askText(node, `/v1/proofs/${subject}?${new URLSearchParams(queryOf(question))}`);
  const found = verify(proof, policy);
  if (found.kind !== "bundle" || !found.facts || !isAnswer(found.facts, subject, question))
    throw new LedgerError("E_PROOF", `the node's proof of ${subject} is invalid; use another node`);
  return { proof, facts: found.facts };
}
