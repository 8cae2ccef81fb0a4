import { Beside } from "../documents/beside.ts";
import { documentPage, versionFor } from "../documents/page.ts";
import { proofsMax } from "../documents/parts.ts";
import { bundlesIn } from "../proof/bundle_file.ts";
import { LedgerError } from "../values/problem.ts";
import type { DocumentLanguage } from "../values/words.ts";
import { verify } from "./verify.ts";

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
  const factsOf = (file: string) => {
    const found = verify(file, policy);
    if (found.kind === "bundle" && found.facts) return found.facts;
    throw new LedgerError("E_PROOF", `not a verified bundle: ${found.steps.at(-1)?.text ?? found.kind}`);
  };
  const proven = proofs.map(factsOf);
  const version = versionFor(proven);
  const beside = new Beside(version);
  for (const facts of [...proven, ...bundlesIn(details).map(factsOf)]) beside.add(facts);
  return documentPage({ version, language, proofs, details }, proven, beside);
}
