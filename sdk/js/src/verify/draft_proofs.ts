// Verifies the name proofs in a draft against the signer's trust policy.
import type { BundleFacts } from "../proof/bundle_facts.ts";
import type { Draft } from "../records/draft.ts";
import { type Language, Renderer, type SummaryOptions } from "../records/words/renderer.ts";
import { toView } from "../wire/view.ts";
import { verify } from "./verify.ts";

export interface DraftProofs {
  /** The newest verified proof of each subject, by its key. */
  readonly subjects: ReadonlyMap<string, BundleFacts>;
  /** For recordSentence(). */
  readonly state: NonNullable<SummaryOptions["state"]>;
  /** For the signer: the age of the oldest proof, and the number of rejected ones. Empty without proofs. */
  readonly notice: string;
}

export function verifyDraftProofs(
  draft: Draft,
  policy: string | undefined,
  language: Language = "en",
): DraftProofs {
  const subjects = new Map<string, BundleFacts>();
  let rejected = 0;
  for (const bundle of draft.proofs ?? []) {
    const found = policy ? verify(bundle, policy) : undefined;
    const facts = found?.kind === "bundle" ? found.facts : undefined;
    if (!facts?.value) ++rejected;
    else if (facts.block.height >= (subjects.get(facts.subject)?.block.height ?? 0n))
      subjects.set(facts.subject, facts);
  }
  const [oldest] = [...subjects.values()].sort((a, b) => Number(a.block.height - b.block.height));
  const notice = new Renderer({ language }).phrase("proofs", {
    ...(oldest && { origin: oldest.checkpoint.checkpoint.origin, time_ms: `${oldest.block.time_ms}` }),
    ...(rejected > 0 && { rejected: `${rejected}` }),
    policy: Boolean(policy),
  });
  const state = (subject: string) => {
    const { type, fields } = subjects.get(subject)?.value?.content ?? {};
    return type && fields && { fields: toView(type, fields) };
  };
  return { subjects, state, notice };
}
