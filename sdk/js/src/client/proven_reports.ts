// Fetches and verifies the proofs of the yearly reports.
import {
  type AssetQuestion,
  type AssetReport,
  assetReportSteps,
  type Steps,
} from "../content/asset_report.ts";
import { type OperationReport, operationReportSteps } from "../content/operation_report.ts";
import { bytesOf } from "../crypto/bytes.ts";
import { Beside } from "../documents/beside.ts";
import { documentPage } from "../documents/page.ts";
import {
  assetProofsMax,
  assetReportVersion,
  type DocumentVersion,
  operationReportVersion,
} from "../documents/parts.ts";
import { type BundleFacts, isAnswer } from "../proof/bundle_facts.ts";
import { documentBytesMax } from "../proof/given_file.ts";
import { objectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import { timeTextMs } from "../values/time.ts";
import type { DocumentLanguage } from "../values/words.ts";
import { verify } from "../verify/verify.ts";
import type { Answer } from "./answers.ts";
import { ask, askText, type LedgerNode } from "./node.ts";

export type ProvenAssetReport = ProvenReport<AssetReport>;
export interface ProvenReport<Report> {
  readonly report: Report;
  /** Renders the verifiable HTML document. Throws E_LIMIT if it would be too large to verify. */
  document(language: DocumentLanguage): string;
}

function queryOf(question: AssetQuestion): Record<string, string> {
  if (question.ask === "period") return { from: timeTextMs(question.fromMs), to: timeTextMs(question.toMs) };
  if (question.ask === "before") return { before: timeTextMs(question.beforeMs) };
  return question.ask === "history" ? { history: "1" } : {};
}

/** Requires a session, and a year that has begun. Throws E_PROOF unless every proof verifies against the policy. */
export async function assetReport(
  node: LedgerNode,
  policy: string,
  holder: string,
  year: number,
): Promise<ProvenAssetReport> {
  const query = new URLSearchParams({ holder, before: `${year + 1}-01-01` });
  const { candidates } = await ask<Answer<"listAssetCandidates">>(node, `/v1/reports/assets?${query}`);
  return proveReport(node, policy, assetReportSteps(holder, year, candidates), assetReportVersion);
}

/** The same for an operation ("op-…"). The session must be that of its department, its operator or an authority. */
export async function operationReport(
  node: LedgerNode,
  policy: string,
  operation: string,
  year: number,
): Promise<ProvenReport<OperationReport>> {
  const steps = operationReportSteps(objectId("operation", operation), year);
  return await proveReport(node, policy, steps, operationReportVersion);
}

async function proveReport<Report>(
  node: LedgerNode,
  policy: string,
  steps: Steps<Report>,
  version: DocumentVersion,
): Promise<ProvenReport<Report>> {
  const proofs: string[] = [];
  const proven: BundleFacts[] = [];
  let step = steps.next();
  while (!step.done) {
    const [subject, question] = step.value;
    const proof = await askText(node, `/v1/proofs/${subject}?${new URLSearchParams(queryOf(question))}`);
    const found = verify(proof, policy);
    if (found.kind !== "bundle" || !found.facts || !isAnswer(found.facts, subject, question))
      throw new LedgerError("E_PROOF", `the node's proof of ${subject} is invalid; use another node`);
    proofs.push(proof);
    proven.push(found.facts);
    step = steps.next(found.facts);
  }
  const document = (language: DocumentLanguage) => {
    const page = documentPage({ version, language, proofs, details: "" }, proven, new Beside(version));
    if (proofs.length <= assetProofsMax && bytesOf(page).length <= documentBytesMax) return page;
    throw new LedgerError("E_LIMIT", "the report has too many proofs for one document; export it as CSV");
  };
  return { report: step.value, document };
}
