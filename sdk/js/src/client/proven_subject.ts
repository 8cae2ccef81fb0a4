import { type BundleFacts, isAnswer } from "../proof/bundle_facts.ts";
import type { BundleQuestion } from "../proof/bundle_file.ts";
import { LedgerError } from "../values/problem.ts";
import { timeTextMs } from "../values/time.ts";
import type { Verification } from "../verify/verification.ts";
import { verify } from "../verify/verify.ts";
import { readCurrentProof } from "./current_proof.ts";
import type { LedgerNode } from "./node.ts";
import { positionOf } from "./proof_position.ts";
import { answersPath } from "./requested.ts";

function queryOf(question: BundleQuestion): Record<string, string> {
  if (question.ask === "period") return { from: timeTextMs(question.fromMs), to: timeTextMs(question.toMs) };
  if (question.ask === "before") return { before: timeTextMs(question.beforeMs) };
  if (question.ask === "height") return { height: String(question.height) };
  if (question.ask === "history-to") return { history_to: String(question.height) };
  return question.ask === "history" ? { history: "1" } : {};
}

/**
 * Fetches the bundle, receipt or checkpoint at `path`. Throws E_PROOF unless it verifies against the policy and is the
 * one requested, and NotCurrent unless it is current.
 */
export async function fetchProof(
  node: LedgerNode,
  policy: string,
  path: string,
): Promise<{ proof: string; found: Verification }> {
  const { proof, found, position } = await readCurrentProof(node, policy, path, async (file) => {
    const verification = verify(file, policy);
    return { proof: file, found: verification, position: positionOf(verification.facts) };
  });
  if (!position || !answersPath(position, path)) throw invalidProof(path);
  return { proof, found };
}

/** The same for a bundle, by its subject's key. `facts.block.time_ms` is the time of the answer. */
export async function proveSubject(
  node: LedgerNode,
  policy: string,
  subject: string,
  question: BundleQuestion,
): Promise<{ proof: string; facts: BundleFacts }> {
  const path = `/v1/proofs/${subject}?${new URLSearchParams(queryOf(question))}`;
  const { proof, found } = await fetchProof(node, policy, path);
  if (found.kind !== "bundle" || !found.facts || !isAnswer(found.facts, subject, question))
    throw invalidProof(path);
  return { proof, facts: found.facts };
}

const invalidProof = (path: string) =>
  new LedgerError("E_PROOF", `the node's proof at ${path} is invalid; use another node`);
