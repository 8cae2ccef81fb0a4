// Derives a title's story from the proofs in an extract. The first bundle names the title and the question.
import { cutoffOf } from "../content/dated.ts";
import { storyEntries, subjectHistory } from "../content/story_source.ts";
import { type TitleStory, titleStory } from "../content/title_story.ts";
import { type BundleFacts, isAnswer } from "../proof/bundle_facts.ts";
import type { EntryProofsFacts } from "../proof/entry_proofs.ts";
import { LedgerError } from "../values/problem.ts";

/** Throws E_PROOF if a proof is missing. */
export function embeddedStory(
  bundles: readonly BundleFacts[],
  entries: readonly EntryProofsFacts[],
): TitleStory {
  const [first] = bundles;
  if (!first || !/^(right\/|(asset|product)\/\w+$)/.test(first.subject) || !startsWithFirstEvent(first))
    throw new LedgerError(
      "E_PROOF",
      "an extract must begin with the history of an asset, a product or a right",
    );
  const bySubject = new Map(bundles.toReversed().map((facts) => [facts.subject, facts]));
  const historyOf = (subject: string) => {
    const facts = bySubject.get(subject);
    if (facts && isAnswer(facts, subject, first.question)) return subjectHistory(facts);
    // A node may withhold an organisation's name. Its code still identifies it.
    if (!facts && subject.startsWith("org/")) return subjectHistory({ ...first, events: [] });
    throw new LedgerError("E_PROOF", `the document lacks the history of ${subject}`);
  };
  const { beforeMs, height, unreached } = cutoffOf(first);
  const block = entries.flatMap(({ blocks }) => blocks).find((one) => one.height === height);
  if (height !== undefined && !block) throw new LedgerError("E_PROOF", `the document lacks block ${height}`);
  const steps = titleStory(
    first.subject,
    unreached ? Infinity : beforeMs === undefined ? undefined : Number(beforeMs),
    block && Number(block.time_ms),
  );
  let step = steps.next();
  while (!step.done)
    step = steps.next(
      typeof step.value === "string" ? historyOf(step.value) : entries.toReversed().flatMap(storyEntries),
    );
  return step.value;
}

const startsWithFirstEvent = ({ question }: BundleFacts) =>
  question.ask === "period"
    ? question.fromMs === 0n
    : question.ask === "history" || question.ask === "history-to";
