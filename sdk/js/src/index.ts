export { checkAmounts, requiredAmount } from "./client/amounts.ts";
export type * from "./client/answers.ts";
export {
  type ApprovalProgress,
  approvalId,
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
export { dryRun, recordTime, statusOf, submit } from "./client/submission.ts";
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
export { fetchHosting, type HostClient, type Hosting, publishRevision } from "./connector/hosting.ts";
export { type FolderList, hashFolder, type LocalFolder } from "./connector/local_folder.ts";
export { createKey, listKeys, type NamedKey, revokeKey } from "./connector/named_keys.ts";
export { accessToken, type Recipient, tokenLifetimes } from "./connector/token.ts";
export { uploadFolder } from "./connector/upload.ts";
export type { AssetLine, AssetReport, ReportedTitle } from "./content/asset_report.ts";
export {
  type Cutoff,
  cutoffOf,
  hasEndedBy,
  type ProvenHolders,
  provenHolders,
  provenPledges,
} from "./content/dated.ts";
export { Names, type ProvenCertificate } from "./content/names.ts";
export type { OperationFigure, OperationReport } from "./content/operation_report.ts";
export {
  type AccountStatement,
  type IncomeStatement,
  type StatementPeriod,
  statementOf,
} from "./content/statement.ts";
export { chainOfTitle, type TitleChange } from "./content/title.ts";
export { fromBase64, fromBase64Url, fromHex, toHex } from "./crypto/bytes.ts";
export { type Checkpoint, formatCheckpoint, parseCheckpoint } from "./crypto/checkpoint.ts";
export { Fault, type FaultKind } from "./crypto/fault.ts";
export {
  type AcceptedCheckpoint,
  acceptCheckpoint,
  formatPolicy,
  type Policy,
  parsePolicy,
} from "./crypto/policy.ts";
export { type SignatureScheme, signatureSchemes } from "./crypto/scheme.ts";
export { headsFromTiles, type TreeHeads } from "./crypto/tiles.ts";
export { votingCosigners } from "./crypto/witness_policy.ts";
export type { ChangedPassage } from "./documents/changes.ts";
export { type Block, type BlockHeader, decodeBlock, decodeFrame, isSignedBy } from "./finality/block.ts";
export { type EvidenceFacts, type EvidenceVerdict, verifyEvidence } from "./finality/evidence.ts";
export {
  decodeGenesis,
  type Founding,
  fingerprint,
  foundersOf,
  policyFile,
  policyOf,
  readGenesis,
} from "./finality/genesis.ts";
export { type AcceptedRecovery, readRecovery } from "./finality/recovery.ts";
export { type RenewedPolicy, readVoters, renewPolicy, type Voters } from "./finality/voters.ts";
export { bodyFromForm, type FormContext } from "./forms/body.ts";
export { choiceLabel, choicesOf } from "./forms/choices.ts";
export { type FieldDefinition, fieldsOf } from "./forms/fields.ts";
export { type FormField, type RecordForm, type RecordKind, recordForm, recordKinds } from "./forms/form.ts";
export * from "./generated/messages.ts";
export { outcomes } from "./generated/outcomes.ts";
export { standardTitles } from "./generated/standards.ts";
export { ledgerTerms } from "./generated/terms.ts";
export { currencyDecimals, objectKinds } from "./generated/values.ts";
export type { RevenueAgreement, RevenueStep } from "./income/agreement.ts";
export { checkIncome, checkRefund, checkTopUps } from "./income/booked_income.ts";
export { evaluateDocument } from "./income/document.ts";
export { evaluate } from "./income/evaluate.ts";
export { readTerms } from "./income/ledger_terms.ts";
export type * from "./income/outcome.ts";
export { type ProvenSubjects, provenTerms, subjectsNeeded } from "./income/proven_agreements.ts";
export { type Recomputed, recompute } from "./income/recompute.ts";
export { recomputeIncome } from "./income/recompute_income.ts";
export { type RecordedEvent, readEvent } from "./income/recorded_event.ts";
export type * from "./income/scenario.ts";
export type { Reason } from "./proof/advice.ts";
export { type BundleFacts, type HistoryEvent, isAnswer } from "./proof/bundle_facts.ts";
export { type BundleQuestion, bundlesIn } from "./proof/bundle_file.ts";
export type { CheckpointFacts } from "./proof/checkpoint_file.ts";
export { type BlockEntry, decodeEntry, type Entry, type RecordEntry } from "./proof/entry.ts";
export {
  type GivenFile,
  headBytes,
  type ProofKind,
  recogniseFile,
} from "./proof/given_file.ts";
export type { EarlierPolicy } from "./proof/policies.ts";
export type { ReceiptFacts, RecordEffect } from "./proof/receipt.ts";
export { signedCheckpointIn } from "./proof/signed_checkpoint.ts";
export { type Content, contentAs, type Effect, type StateValue } from "./proof/subject.ts";
export { isSubjectKey, stateTypeOf } from "./proof/subject_key.ts";
export type { VerifyStep } from "./proof/verdict.ts";
export {
  type Draft,
  mergeDrafts,
  missingSigners,
  newDraft,
  sealDraft,
  signDraft,
  signDraftAsync,
  signersOf,
} from "./records/draft.ts";
export { isDraft, readDraft, recordView, writeDraft } from "./records/draft_file.ts";
export {
  joinEnvelope,
  readEnvelope,
  type SignedEnvelope,
  sealEnvelope,
  sealEnvelopeAsync,
} from "./records/envelope.ts";
export {
  isEncryptedKey,
  isExternalKey,
  readAllKeys,
  readKeyFile,
  type StoredKey,
  writeKeyFile,
} from "./records/key_file.ts";
export { provePossession, provePossessionAsync, verifyPossession } from "./records/possession.ts";
export { buildRecord, type LedgerRecord, type RecordHead, readRecord } from "./records/record.ts";
export { newSeed } from "./records/seed.ts";
export { keyScheme, publicKey, type Signer, type SigningKey } from "./records/signer.ts";
export { envelopeStatement } from "./records/statement.ts";
export { quotedText, shownText } from "./records/words/quoted.ts";
export type { Language, SummaryOptions, SummaryValue, WordNames } from "./records/words/renderer.ts";
export {
  type Consequence,
  consequenceSummary,
  recordSentence,
  recordSummary,
  type SummaryLine,
} from "./records/words/sentence.ts";
export { amountText, parseAmount, plainAmount } from "./values/amount.ts";
export { catalogueEntryId } from "./values/catalogue_entry.ts";
export {
  type CertificateNumber,
  certificateText,
  parseCertificateNumber,
} from "./values/certificate_number.ts";
export { connectorOrigin, connectorPath } from "./values/connector_origin.ts";
export { type ObjectKind, objectId, objectText, parseObjectId } from "./values/object_id.ts";
export { checkOrganisationCode, isOrganisationCode } from "./values/organisation_code.ts";
export { type Code, LedgerError, type UserMessage } from "./values/problem.ts";
export { accountDigest, addressDigest, referenceDigest, referenceForm } from "./values/reference.ts";
export { parseTime, timeText, timeTextMs } from "./values/time.ts";
export { parseUnitPrice, unitPriceText } from "./values/unit_price.ts";
export {
  assetWords,
  effectLabel,
  fieldWord,
  isExclusiveEnd,
  operationWords,
  recordLabel,
  termWord,
} from "./values/words.ts";
export { type ProofDetails, readDetails } from "./verify/details.ts";
export { type DraftProofs, verifyDraftProofs } from "./verify/draft_proofs.ts";
export { makeDocument } from "./verify/make_document.ts";
export type { DocumentFacts, Finding, Verification } from "./verify/verification.ts";
export { type VerifyOptions, verify } from "./verify/verify.ts";
export type { VotersFacts } from "./verify/voters_file.ts";
export { isJsonObject, type Json, type JsonObject, parseJson, writeJson } from "./wire/json_text.ts";
export { decode, encode, FormError, type Init, type MessageType } from "./wire/message.ts";
export { fromView, toView, type ViewOptions } from "./wire/view.ts";
