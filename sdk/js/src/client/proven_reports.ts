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
import type { BlockEntry } from "../proof/entry.ts";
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
  /** The block at which the whole report is true. */
  readonly block: BlockEntry;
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
  return proveReport(node, policy, () => assetReportSteps(holder, year, candidates), assetReportVersion);
}

/** The same for an operation ("op-…"). The session must be that of its department, its operator or an authority. */
export async function operationReport(
  node: LedgerNode,
  policy: string,
  operation: string,
  year: number,
): Promise<ProvenReport<OperationReport>> {
  const steps = () => operationReportSteps(objectId("operation", operation), year);
  return await proveReport(node, policy, steps, operationReportVersion);
}

const attemptsMax = 5;

/** Starts again if the ledger changes an answer after the block of the first proof. */
async function proveReport<Report>(
  node: LedgerNode,
  policy: string,
  newSteps: () => Steps<Report>,
  version: DocumentVersion,
): Promise<ProvenReport<Report>> {
  for (let attempt = 0; attempt < attemptsMax; ++attempt) {
    const report = await proveAtOneBlock(node, policy, newSteps(), version);
    if (report) return report;
  }
  throw new LedgerError("E_UNAVAILABLE", "the report's subjects keep changing; retry later");
}

async function proveAtOneBlock<Report>(
  node: LedgerNode,
  policy: string,
  steps: Steps<Report>,
  version: DocumentVersion,
): Promise<ProvenReport<Report> | undefined> {
  const proofs: string[] = [];
  const proven: BundleFacts[] = [];
  let block: BlockEntry | undefined;
  let step = steps.next();
  while (!step.done) {
    const { proof, facts } = await proveSubject(node, policy, ...step.value);
    block ??= facts.block;
    if (await differsAt(node, policy, facts, block)) return undefined;
    proofs.push(proof);
    proven.push(facts);
    step = steps.next(facts);
  }
  const document = (language: DocumentLanguage) => {
    const page = documentPage({ version, language, proofs, details: "" }, proven, new Beside(version));
    if (proofs.length <= assetProofsMax && bytesOf(page).length <= documentBytesMax) return page;
    throw new LedgerError("E_LIMIT", "the report has too many proofs for one document; export it as CSV");
  };
  return block && { report: step.value, block, document };
}

async function differsAt(
  node: LedgerNode,
  policy: string,
  facts: BundleFacts,
  block: BlockEntry,
): Promise<boolean> {
  const { height, first, entries } = block;
  if (facts.block.height <= height) return facts.block.height < height;
  if (!facts.value) return false;
  if (facts.question.ask !== "value")
    return facts.events.some(({ entry }) => entry > first + BigInt(entries));
  const then = await proveSubject(node, policy, facts.subject, { ask: "height", height });
  return then.facts.after !== undefined;
}
