// Fetches and verifies the proofs of the yearly reports.
import { type AssetReport, assetReportSteps, type Steps } from "../content/asset_report.ts";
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
import type { BundleFacts } from "../proof/bundle_facts.ts";
import { documentBytesMax } from "../proof/given_file.ts";
import { objectId } from "../values/object_id.ts";
import { LedgerError } from "../values/problem.ts";
import type { DocumentLanguage } from "../values/words.ts";
import type { Answer } from "./answers.ts";
import { ask, confirmed, type LedgerNode } from "./node.ts";
import { proveSubject } from "./proven_subject.ts";

export type ProvenAssetReport = ProvenReport<AssetReport>;
export interface ProvenReport<Report> {
  readonly report: Report;
  /** Renders the verifiable HTML document. Throws E_LIMIT if it would be too large to verify. */
  document(language: DocumentLanguage): string;
}

/** Requires a session, and a year that has begun. Throws E_PROOF unless every proof verifies against the policy. */
export async function assetReport(
  node: LedgerNode,
  policy: string,
  holder: string,
  year: number,
): Promise<ProvenAssetReport> {
  // This moves to a current node, which must also be the one that lists the candidates.
  await proveSubject(node, policy, "config/chain", { ask: "value" });
  const query = new URLSearchParams({ holder, before: `${year + 1}-01-01` });
  const { candidates } = await ask<Answer<"listAssetCandidates">>(
    node,
    `/v1/reports/assets?${query}`,
    confirmed(node),
  );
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
    const { proof, facts } = await proveSubject(node, policy, ...step.value);
    proofs.push(proof);
    proven.push(facts);
    step = steps.next(facts);
  }
  const document = (language: DocumentLanguage) => {
    const page = documentPage({ version, language, proofs, details: "" }, proven, new Beside(version));
    if (proofs.length <= assetProofsMax && bytesOf(page).length <= documentBytesMax) return page;
    throw new LedgerError("E_LIMIT", "the report has too many proofs for one document; export it as CSV");
  };
  return { report: step.value, document };
}
