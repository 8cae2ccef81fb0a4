// `circula`. Every value here is in the manual; the others are in internal/.

export { checkAmounts, requiredAmount } from "./client/amounts.ts";
export type * from "./client/answers.ts";
export {
  type ApprovalProgress,
  askApproval,
  declineApproval,
  fetchApproval,
  giveApproval,
} from "./client/approvals.ts";
export { acceptRestart } from "./client/chain_memory.ts";
export { closeSession } from "./client/close_session.ts";
export { type ConnectOptions, connect } from "./client/connect.ts";
export { draftRecord } from "./client/drafting.ts";
export { type EventFilter, followEvents } from "./client/events.ts";
export { type Hazard, hazardsOf } from "./client/hazards.ts";
export { collectSummarySubjects, fetchNameProofs, type NameProof } from "./client/name_proofs.ts";
export { ask, askText, type LedgerNode, type MemoryStorage, NodeProblem, request } from "./client/node.ts";
export { NotCurrent } from "./client/not_current.ts";
export { portalToken } from "./client/portal_token.ts";
export {
  assetReport,
  operationReport,
  type ProvenAssetReport,
  type ProvenReport,
} from "./client/proven_reports.ts";
export { fetchProof, proveSubject } from "./client/proven_subject.ts";
export { marketReport, taxReport } from "./client/reports.ts";
export { openSession, type Session } from "./client/session.ts";
export { dryRun, statusOf, submit } from "./client/submission.ts";
export { listDuties, listTasks } from "./client/tasks.ts";
export { findConnector } from "./connector/address.ts";
export {
  type ConnectorClient,
  type DataAccess,
  type DataFile,
  type DataFolder,
  downloadLink,
  fetchAccess,
  fileUrl,
  revokeTokens,
} from "./connector/client.ts";
export { listEntitlements } from "./connector/entitlements.ts";
export { fetchRevision, folderLink, type Revision } from "./connector/folder.ts";
export {
  deleteUploads,
  fetchHosting,
  type HostClient,
  type Hosting,
  publishRevision,
  withdrawRevisions,
} from "./connector/hosting.ts";
export { type FolderList, hashFolder, type LocalFolder } from "./connector/local_folder.ts";
export { createKey, listKeys, type NamedKey, revokeKey } from "./connector/named_keys.ts";
export { accessToken, type Recipient } from "./connector/token.ts";
export { uploadFolder } from "./connector/upload.ts";
export type { AssetLine, AssetReport, ReportedTitle } from "./content/asset_report.ts";
export { type Cutoff, cutoffOf, type ProvenHolders, provenHolders, provenPledges } from "./content/dated.ts";
export type { ProvenCertificate } from "./content/names.ts";
export type { OperationFigure, OperationReport } from "./content/operation_report.ts";
export {
  type AccountStatement,
  type IncomeStatement,
  type StatementPeriod,
  statementOf,
} from "./content/statement.ts";
export type { TitleChange } from "./content/title.ts";
export { toHex } from "./crypto/bytes.ts";
export type { AcceptedCheckpoint, Policy } from "./crypto/policy.ts";
export { type SignatureScheme, signatureSchemes } from "./crypto/scheme.ts";
export type { ChangedPassage } from "./documents/changes.ts";
export { type EvidenceFacts, type EvidenceVerdict, verifyEvidence } from "./finality/evidence.ts";
export { type Founding, fingerprint, readGenesis } from "./finality/genesis.ts";
export { type AcceptedRecovery, readRecovery } from "./finality/recovery.ts";
export { type RenewedPolicy, readVoters, renewPolicy, type Voters } from "./finality/voters.ts";
export { bodyFromForm, type FormContext } from "./forms/body.ts";
export { choiceLabel } from "./forms/choices.ts";
export { type FieldDefinition, fieldsOf } from "./forms/fields.ts";
export { type FormField, type RecordForm, type RecordKind, recordForm, recordKinds } from "./forms/form.ts";
export * from "./generated/messages.ts";
export { ledgerTerms } from "./generated/terms.ts";
export type { RevenueAgreement, RevenueStep } from "./income/agreement.ts";
export { evaluate } from "./income/evaluate.ts";
export type * from "./income/outcome.ts";
export { type ProvenSubjects, subjectsNeeded } from "./income/proven_agreements.ts";
export { type Recomputed, recompute } from "./income/recompute.ts";
export { recomputeIncome } from "./income/recompute_income.ts";
export { type RecordedEvent, readEvent } from "./income/recorded_event.ts";
export type * from "./income/scenario.ts";
export type { Reason } from "./proof/advice.ts";
export { type BundleFacts, type HistoryEvent, isAnswer } from "./proof/bundle_facts.ts";
export type { BundleQuestion } from "./proof/bundle_file.ts";
export type { CheckpointFacts } from "./proof/checkpoint_file.ts";
export type { BlockEntry, Entry, RecordEntry } from "./proof/entry.ts";
export type { EarlierPolicy } from "./proof/policies.ts";
export type { ReceiptFacts, RecordEffect } from "./proof/receipt.ts";
export type { Content, Effect, StateValue } from "./proof/subject.ts";
export { stateTypeOf } from "./proof/subject_key.ts";
export type { VerifyStep } from "./proof/verdict.ts";
export { type Draft, missingSigners, signDraft, signDraftAsync } from "./records/draft.ts";
export { readDraft, recordView, writeDraft } from "./records/draft_file.ts";
export { type SignedEnvelope, sealEnvelopeAsync } from "./records/envelope.ts";
export { readAllKeys, readKeyFile, type StoredKey, writeKeyFile } from "./records/key_file.ts";
export { provePossessionAsync, verifyPossession } from "./records/possession.ts";
export { buildRecord, type LedgerRecord, type RecordHead, readRecord } from "./records/record.ts";
export { newSeed } from "./records/seed.ts";
export { keyScheme, publicKey, type Signer, type SigningKey } from "./records/signer.ts";
export type { Language, SummaryOptions, SummaryValue, WordNames } from "./records/words/renderer.ts";
export {
  type Consequence,
  consequenceSummary,
  recordSentence,
  recordSummary,
  type SummaryLine,
} from "./records/words/sentence.ts";
export { amountText, parseAmount } from "./values/amount.ts";
export { catalogueEntryId } from "./values/catalogue_entry.ts";
export { connectorOrigin } from "./values/connector_origin.ts";
export { type ObjectKind, objectId, objectText } from "./values/object_id.ts";
export { type Code, LedgerError, type UserMessage } from "./values/problem.ts";
export { referenceDigest } from "./values/reference.ts";
export { effectLabel } from "./values/words.ts";
export { type DraftProofs, verifyDraftProofs } from "./verify/draft_proofs.ts";
export { makeDocument } from "./verify/make_document.ts";
export type { DocumentFacts, Finding, Verification } from "./verify/verification.ts";
export { type VerifyOptions, verify } from "./verify/verify.ts";
export type { VotersFacts } from "./verify/voters_file.ts";
export type { Json, JsonObject } from "./wire/json_text.ts";
export type { Init, MessageType } from "./wire/message.ts";
