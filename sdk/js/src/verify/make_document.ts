import { bytesOf } from "../crypto/bytes.ts";
import { Beside } from "../documents/beside.ts";
import { embeddedStory } from "../documents/embedded_story.ts";
import { documentPage, versionFor } from "../documents/page.ts";
import { assetProofsMax, proofsMax, titleExtractVersion } from "../documents/parts.ts";
import { bundlesIn } from "../proof/bundle_file.ts";
import { isEntryProofs } from "../proof/entry_proofs.ts";
import { documentBytesMax } from "../proof/given_file.ts";
import { LedgerError } from "../values/problem.ts";
import type { DocumentLanguage } from "../values/words.ts";
import { verify, verifyEntries } from "./verify.ts";

/**
 * Renders bundles as a printable HTML document that contains them, like the command line's `-o FILE.html`. `details` has
 * the format of FILE.details. Throws E_PROOF unless every bundle verifies against the policy.
 */
export function makeDocument(
  proofs: readonly string[],
  details: string,
  policy: string,
  language: DocumentLanguage,
): string {
  if (proofs.length === 0 || proofs.length > proofsMax)
    throw new LedgerError("E_LIMIT", `a document contains 1 to ${proofsMax} proofs, not ${proofs.length}`);
  const factsOf = (file: string) => bundleFacts(file, policy);
  const proven = proofs.map(factsOf);
  const version = versionFor(proven);
  const beside = new Beside(version);
  for (const facts of [...proven, ...bundlesIn(details).map(factsOf)]) beside.add(facts);
  return documentPage({ version, language, proofs, details }, proven, beside);
}

/** Renders the proofs that titleStory() requested as a title's extract. Throws E_PROOF unless they verify and suffice. */
export function makeExtract(proofs: readonly string[], policy: string, language: DocumentLanguage): string {
  const bundles = proofs.filter((file) => !isEntryProofs(file)).map((file) => bundleFacts(file, policy));
  const entries = proofs.filter(isEntryProofs).flatMap((file) => {
    const { facts, steps } = verifyEntries(file, policy);
    if (facts) return facts;
    throw new LedgerError("E_PROOF", `not verified entries: ${steps.at(-1)?.text}`);
  });
  const parts = { version: titleExtractVersion, language, proofs, details: "" } as const;
  const page = documentPage(parts, bundles, new Beside(parts.version), embeddedStory(bundles, entries));
  if (proofs.length <= assetProofsMax && bytesOf(page).length <= documentBytesMax) return page;
  throw new LedgerError("E_LIMIT", "the title's history is too long for one document");
}

function bundleFacts(file: string, policy: string) {
  const found = verify(file, policy);
  if (found.kind === "bundle" && found.facts) return found.facts;
  throw new LedgerError("E_PROOF", `not a verified bundle: ${found.steps.at(-1)?.text ?? found.kind}`);
}
