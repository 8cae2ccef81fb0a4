// Whether a document for people says what the proofs inside it show.

import { orUndefined } from "../crypto/fault.ts";
import { Beside } from "../documents/beside.ts";
import { type ChangedPassage, changesIn } from "../documents/changes.ts";
import { embeddedStory } from "../documents/embedded_story.ts";
import { assetReportIn, type DocumentProof, documentPage, operationReportIn } from "../documents/page.ts";
import {
  assetReportVersion,
  operationReportVersion,
  readDocument,
  titleExtractVersion,
} from "../documents/parts.ts";
import { words } from "../generated/documents.ts";
import { storyWords } from "../generated/story_words.ts";
import { advices } from "../proof/advice.ts";
import { bundlesIn } from "../proof/bundle_file.ts";
import { type EntryProofsFacts, isEntryProofs } from "../proof/entry_proofs.ts";
import type { VerifyStep } from "../proof/verdict.ts";
import { LedgerError } from "../values/problem.ts";
import type { DocumentFacts, Finding, Verification } from "./verification.ts";

/** `verifyProof` is verify(), by the policy and the options for the document. */
export function verifyDocument(
  page: string,
  verifyProof: (proof: string) => Verification,
  verifyEntries: (proof: string) => Finding<EntryProofsFacts>,
): Finding<DocumentFacts> & { readonly changes?: readonly ChangedPassage[] } {
  // Mail programs change the ends of lines, which says nothing else.
  const text = page.replaceAll("\r\n", "\n");
  const parts = readDocument(text);
  if (!parts) return refused([], "form", "there is no proof inside it that can be read", "damaged");
  const beside = new Beside(parts.version);
  const isExtract = parts.version === titleExtractVersion;
  const isEntries = (proof: string) => isExtract && isEntryProofs(proof);
  const found = parts.proofs.filter((proof) => !isEntries(proof)).map(verifyProof);
  const entries = parts.proofs
    .filter(isEntries)
    .map((proof) => ({ kind: "entries", ...verifyEntries(proof) }));
  const bad = [...found, ...entries].find(({ facts }) => !facts);
  if (bad) {
    const { kind: _, facts: none, ...finding } = bad;
    return finding;
  }
  const isAudit = parts.report !== undefined;
  const proven = found.flatMap((proof) => (isProof(proof, isAudit) ? [proof.facts] : []));
  if (proven.length < found.length) return refused([], "form", "a part of it is no proof", "damaged");
  for (const facts of proven) if ("subject" in facts) beside.add(facts);
  const { steps = [], policyUntil } = found[0] ?? {};
  for (const proof of bundlesIn(parts.details)) {
    const { facts } = verifyProof(proof);
    if (!facts || !("subject" in facts))
      return refused(steps, "names", "a proof of the names and times in it does not hold", "damaged");
    beside.add(facts);
  }
  // Undefined for what no ledger can have written.
  const bundles = proven.filter((facts) => "subject" in facts);
  const story =
    isExtract && bundles.length === proven.length
      ? orUndefined(
          () =>
            embeddedStory(
              bundles,
              entries.flatMap(({ facts }) => facts ?? []),
            ),
          LedgerError,
        )
      : undefined;
  const made =
    isExtract && !story
      ? undefined
      : orUndefined(() => documentPage(parts, proven, beside, story), LedgerError);
  if (made === undefined)
    return refused(steps, "document", "nobody can read what its proofs show", "undecided");
  if (made !== text) {
    const changes = changesIn(text, made);
    const [{ said, shown } = { said: "", shown: "" }] = changes;
    const difference = `it says "${said}", and its proof shows "${shown}"`;
    return { ...refused(steps, "document", difference, "changed"), changes };
  }
  if (text !== page) return refused(steps, "document", "its line ends differ", "line_ends");
  const assets = parts.version === assetReportVersion ? assetReportIn(proven) : undefined;
  const operation = parts.version === operationReportVersion ? operationReportIn(proven) : undefined;
  const notes = assets
    ? words.en.asset_notes
    : story
      ? storyWords.en.story_notes
      : operation && words.en.operation_report;
  const shows = notes?.proven ?? proven[0]?.shows ?? "";
  const doesNotShow = notes?.unproven ?? proven[0]?.doesNotShow ?? "";
  const isSame = "the page says what its proof shows, to the last character";
  return {
    verified: true,
    steps: [...steps, { name: "document", ok: true, text: isSame }],
    shows,
    doesNotShow,
    contradicts: false,
    facts: {
      shows,
      doesNotShow,
      proven,
      details: parts.details,
      ...(assets && { assets }),
      ...(story && { story }),
      ...(operation && { operation }),
      ...(parts.report !== undefined && { report: parts.report }),
    },
    ...(policyUntil !== undefined && { policyUntil }),
  };
}

function refused(
  steps: readonly VerifyStep[],
  name: string,
  text: string,
  reason: "damaged" | "undecided" | "line_ends" | "changed",
): Finding<never> {
  return {
    verified: false,
    steps: [...steps, { name, ok: false, text }],
    shows: "",
    doesNotShow: "",
    contradicts: false,
    reason,
    advice: advices[reason],
  };
}

function isProof(found: Verification, ofAudit: boolean): found is Verification & { facts: DocumentProof } {
  return ofAudit ? found.kind === "checkpoint" : found.kind === "bundle" || found.kind === "receipt";
}
