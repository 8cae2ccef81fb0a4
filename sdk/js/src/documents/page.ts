// A document for people: one HTML page, with the proofs of all that it says inside. The whole file follows from its proofs
// and its language, so whoever has it makes it again, and compares every character (docs/reference/proofs.md).
import { type AssetReport, assetReportFrom } from "../content/asset_report.ts";
import { cutoffOf } from "../content/dated.ts";
import { type OperationReport, operationReportFrom } from "../content/operation_report.ts";
import { statementOf } from "../content/statement.ts";
import type { TitleStory } from "../content/title_story.ts";
import { bytesOf, toBase64 } from "../crypto/bytes.ts";
import type { AcceptedCheckpoint } from "../crypto/policy.ts";
import { votingCosigners } from "../crypto/witness_policy.ts";
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { CheckpointFacts } from "../proof/checkpoint_file.ts";
import type { ReceiptFacts } from "../proof/receipt.ts";
import { LedgerError } from "../values/problem.ts";
import { type DocumentLanguage, word } from "../values/words.ts";
import { accountValues } from "./account_sheet.ts";
import { assetValues } from "./asset_sheet.ts";
import { auditValues, turnoverValues } from "./audit_sheet.ts";
import type { Beside } from "./beside.ts";
import { incomeValues } from "./income_sheet.ts";
import { operationValues } from "./operation_sheet.ts";
import {
  assetReportVersion,
  type DocumentParts,
  type DocumentVersion,
  operationReportVersion,
  turnoverVersion,
} from "./parts.ts";
import { recordValues } from "./record_sheet.ts";
import { storyValues } from "./story_values.ts";
import { subjectValues } from "./subject_sheet.ts";
import { cutoffText, dayText, filled, minuteText, style, type Template, type Values } from "./texts.ts";
import { certificateValues, pledgesValues, rightValues } from "./title_sheets.ts";

/** What one of its proofs shows; that of an audit shows the checkpoint alone. */
export type DocumentProof = BundleFacts | ReceiptFacts | CheckpointFacts;

/** `proven` is what the proofs of the parts show, in their order. An extract requires `story`. E_PROOF when no ledger can have written that. */
export function documentPage(
  { version, language, proofs, report, details }: DocumentParts,
  proven: readonly DocumentProof[],
  beside: Beside,
  story?: TitleStory,
): string {
  const sheets = (version >= assetReportVersion ? proven.slice(0, 1) : proven).map((facts) => {
    if (version === assetReportVersion) return assetSheet(assetReportIn(proven), facts.checkpoint, language);
    if (version === operationReportVersion) {
      const yearly = operationReportIn(proven);
      return sheet(
        "operation",
        operationValues(yearly, language),
        BigInt(yearly.proven_ms),
        facts.checkpoint,
        language,
      );
    }
    if ("subject" in facts) return bundleSheet(facts, beside, language, story);
    const [kind, values]: Filled =
      "effects" in facts
        ? ["record", recordValues(facts, beside, language)]
        : version === turnoverVersion
          ? ["turnover", turnoverValues(report ?? "", language)]
          : ["audit", auditValues(report ?? "")];
    return sheet(kind, values, finalMs(facts.checkpoint), facts.checkpoint, language);
  });
  const base64 = (text: string) => toBase64(bytesOf(text));
  const isAudit = report !== undefined;
  return filled("page", {
    ...inLanguage(language),
    title: sheets[0]?.title,
    date: sheets[0]?.date,
    version: String(version),
    version_1: version === 1 || version === turnoverVersion,
    style,
    sheets,
    proofs: isAudit ? [] : proofs.map(base64),
    ...(isAudit && { audit: { checkpoint: base64(proofs[0] ?? ""), report: base64(report) } }),
    details: base64(details),
  });
}

/** Throws E_PROOF unless the proofs form an asset report. */
export function assetReportIn(proven: readonly DocumentProof[]): AssetReport {
  if (proven.every((facts) => "subject" in facts)) return assetReportFrom(proven);
  throw new LedgerError("E_PROOF", "an asset report can contain only bundles");
}

/** Throws E_PROOF unless the proofs form an operation's report. */
export function operationReportIn(proven: readonly DocumentProof[]): OperationReport {
  return operationReportFrom(proven.every((facts) => "subject" in facts) ? proven : []);
}

/** Statements stay at version 1, which release 0.2.0 can verify. */
export function versionFor(proven: readonly BundleFacts[]): DocumentVersion {
  return proven.every((facts) => statementOf(facts) && (facts.value || !cutoffOf(facts).unreached)) ? 1 : 2;
}

/** The name of a template, and what it is filled in with. */
type Filled = [Exclude<Template, "page">, Values];

const inLanguage = (language: DocumentLanguage): Values => ({ language, [language]: true });

function sheet(
  kind: Exclude<Template, "page">,
  values: Values,
  timeMs: bigint,
  { checkpoint: { origin, size, root } }: AcceptedCheckpoint,
  language: DocumentLanguage,
) {
  return {
    title: word(language, "titles", kind),
    date: dayText(timeMs),
    as_of: minuteText(timeMs),
    content: filled(kind, { ...values, ...inLanguage(language) }),
    log: origin,
    size: String(size),
    root: toBase64(root),
  };
}

function assetSheet(report: AssetReport, checkpoint: AcceptedCheckpoint, language: DocumentLanguage) {
  const { as_of } = report;
  return {
    ...sheet("assets", assetValues(report, language), 0n, checkpoint, language),
    as_of,
    date: as_of.slice(0, 10),
  };
}

function bundleSheet(facts: BundleFacts, beside: Beside, language: DocumentLanguage, story?: TitleStory) {
  const { block, checkpoint } = facts;
  const [kind, values]: Filled = story
    ? ["title", storyValues(story, language)]
    : templateOf(facts, beside, language);
  const { beforeMs, height, unreached } = beside.version === 1 ? {} : cutoffOf(facts);
  const filledIn = sheet(
    kind,
    unreached ? { ...values, open: true } : values,
    block.time_ms,
    checkpoint,
    language,
  );
  if (beforeMs !== undefined) {
    filledIn.as_of = cutoffText(beforeMs);
    filledIn.date = filledIn.as_of.slice(0, 10);
  } else if (height !== undefined) {
    filledIn.as_of = `${word(language, "cutoffs", "block")} ${height}`;
    filledIn.date = filledIn.as_of;
  }
  return { ...filledIn, height: String(block.height) };
}

/** By the clocks of the voters. */
function finalMs(checkpoint: AcceptedCheckpoint): bigint {
  let latestS = 0n;
  for (const { timeS } of votingCosigners(checkpoint)) if (timeS > latestS) latestS = timeS;
  return latestS * 1000n;
}

function templateOf(facts: BundleFacts, beside: Beside, language: DocumentLanguage): Filled {
  const { subject, question, value } = facts;
  const statement = statementOf(facts);
  if (statement?.of === "income") return ["income", incomeValues(facts, statement, beside, language)];
  if (statement?.of === "account") return ["account", accountValues(facts, statement, beside, language)];
  const isWhole = question.ask === "value" || question.ask === "history";
  if (subject.startsWith("right/") && value && (isWhole || beside.version > 1))
    return [isWhole ? "right" : "extract", rightValues(facts, beside, language)];
  if (subject.startsWith("pledged/") && beside.version > 1)
    return ["pledges", pledgesValues(facts, beside, language)];
  const certificate =
    subject.startsWith("certificate/") && question.ask === "value" && certificateValues(facts, beside);
  return certificate ? ["certificate", certificate] : ["subject", subjectValues(facts, beside, language)];
}
