// `circula/internal`: for the web UI only. The package does not export it, so these names may change.

export { chainIdIn } from "../client/chain_memory.ts";
export { readCurrentProof } from "../client/current_proof.ts";
export { type ProofPosition, positionOf } from "../client/proof_position.ts";
export { answersPath, isKeyOf } from "../client/requested.ts";
export { hiddenPaths, isLitter } from "../connector/folder_list.ts";
export { tokenLifetimes } from "../connector/token.ts";
export { hasEndedBy } from "../content/dated.ts";
export { Names } from "../content/names.ts";
export { isFreeze, type StoryEvent } from "../content/story_event.ts";
export {
  keyOf,
  type StoryEntry,
  type SubjectHistory,
  storyEntries,
  titleKey,
} from "../content/story_source.ts";
export { typedEvent } from "../content/title.ts";
export { type OtherTitle, type TitleState, type TitleStory, titleStory } from "../content/title_story.ts";
export { fromBase64, fromBase64Url, fromHex } from "../crypto/bytes.ts";
export { type Checkpoint, parseCheckpoint } from "../crypto/checkpoint.ts";
export { Fault } from "../crypto/fault.ts";
export { parsePolicy } from "../crypto/policy.ts";
export { headsFromTiles } from "../crypto/tiles.ts";
export { votingCosigners } from "../crypto/witness_policy.ts";
export { type StoryPart, type StoryRow, storyLabel, storyRows } from "../documents/story_values.ts";
export { basicTerms } from "../generated/basic_terms.ts";
export * from "../generated/features.ts";
export { outcomes } from "../generated/outcomes.ts";
export { purchaseWords } from "../generated/purchase_words.ts";
export { standardTitles } from "../generated/standards.ts";
export { taskTerms } from "../generated/task_terms.ts";
export { textLimits } from "../generated/text_limits.ts";
export { timelineWords } from "../generated/timeline_words.ts";
export { currencyDecimals, objectKinds } from "../generated/values.ts";
export { readTerms } from "../income/ledger_terms.ts";
export { provenTerms } from "../income/proven_agreements.ts";
export { bundlesIn } from "../proof/bundle_file.ts";
export { decodeEntry } from "../proof/entry.ts";
export { entryProofsMax } from "../proof/entry_proofs.ts";
export { recogniseFile } from "../proof/given_file.ts";
export { signedCheckpointIn } from "../proof/signed_checkpoint.ts";
export { contentAs } from "../proof/subject.ts";
export {
  Comparison,
  type Difference,
  dayOfDifference,
  firstPostingDay,
  type LedgerAccount,
  type Posting,
  returnSuffix,
} from "../reconciliation/comparison.ts";
export { isProfile, type Profile } from "../reconciliation/read_options.ts";
export { sumOf } from "../reconciliation/statement.ts";
export { mergeDrafts, newDraft, sealDraft, signersOf } from "../records/draft.ts";
export { isDraft } from "../records/draft_file.ts";
export { readEnvelope } from "../records/envelope.ts";
export { isEncryptedKey, isExternalKey } from "../records/key_file.ts";
export { provePossession } from "../records/possession.ts";
export { quotedText, shownText } from "../records/words/quoted.ts";
export { type BankRow, bankRowClassifier } from "../tables/bank_rows.ts";
export { AmountParser, comparableText, shiftedDecimal } from "../tables/cell_amount.ts";
export { DateParser, looksLikeDate } from "../tables/cell_date.ts";
export { contains, type DayRange, dayOf, wholeMonths, widened } from "../tables/days.ts";
export {
  countText,
  type Figure,
  FigureColumn,
  figureCurrency,
  withoutUnit,
} from "../tables/figure_column.ts";
export { decodedText, magicOf } from "../tables/file_text.ts";
export { type Headings, headingCandidates, withHeadings } from "../tables/headings.ts";
export {
  type Candidates,
  type Column,
  checkVisible,
  hasDigit,
  headingRole,
  Layout,
  roleCandidates,
} from "../tables/layout.ts";
export { givenMeanings, ignores, meaningOf } from "../tables/options.ts";
export { Reading, rowList, type SkipReason } from "../tables/reading.ts";
export { checkLimit, excerpt, excerpts, orRefusal, type Problem } from "../tables/refusal.ts";
export {
  type Addend,
  isContinuation,
  isNoteRow,
  isTotalRow,
  skipNotesAndTotals,
  wrongTotals,
} from "../tables/row_kind.ts";
export { simplified } from "../tables/scripts.ts";
export {
  formattedText,
  headingAt,
  ownTexts,
  type Sheet,
  visibleSheet,
  visibleSheets,
} from "../tables/sheet.ts";
export { sheetUnits } from "../tables/stated_units.ts";
export { cellAt, emptyCell, numberCell, type Row } from "../tables/table.ts";
export { isWorkbook } from "../tables/table_file.ts";
export { parseUnit, splitHeading } from "../tables/unit.ts";
export { doubtfulColumn, reportUnreadTexts, unreadTexts } from "../tables/unread_text.ts";
export {
  allMatches,
  captures,
  choices,
  currencyNamed,
  encodings,
  limits,
  matches,
  normalized,
  type Role,
  wordKey,
} from "../tables/vocabulary.ts";
export { plainAmount } from "../values/amount.ts";
export { connectorPath, originInLink } from "../values/connector_origin.ts";
export { parseObjectId } from "../values/object_id.ts";
export { isOrganisationCode } from "../values/organisation_code.ts";
export { accountDigest, addressDigest, referenceForm } from "../values/reference.ts";
export { dayMs, offsetMs, parseTime, timeText, timeTextMs } from "../values/time.ts";
export { parseUnitPrice, unitPriceText } from "../values/unit_price.ts";
export { assetWords, operationWords, recordLabel } from "../values/words.ts";
export { type ProofDetails, readDetails } from "../verify/details.ts";
export { makeExtract } from "../verify/make_document.ts";
export { verifyEntries } from "../verify/verify.ts";
export { isJsonObject, parseJson, writeJson } from "../wire/json_text.ts";
export { decode } from "../wire/message.ts";
export { fromView, toView } from "../wire/view.ts";
