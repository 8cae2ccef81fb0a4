// Reviews and signs the drafts of another party's import.
import { type Draft, toHex } from "circula";
import { Banner } from "../../components/Banner.tsx";
import { pageError } from "../../components/errors/explain.ts";
import { isAccepted } from "../../draft/prepare.ts";
import { Refusal } from "../../draft/Refusal.tsx";
import { words as reviewWords } from "../../draft/review/words.ts";
import { words as draftWords } from "../../draft/words.ts";
import { forecast } from "./batches.ts";
import { kinds } from "./definition.ts";
import { type Check, StageCycle } from "./StageCycle.tsx";
import { stageOf } from "./stages.ts";
import { words } from "./words.ts";

export function Cosign({ drafts }: { drafts: readonly Draft[] }) {
  return (
    <StageCycle check={(job) => checkDrafts(drafts, job)}>
      {({ stages, refused }, { review }) => (
        <>
          {drafts.some(({ edited }) => edited.length > 0) && (
            <Banner tone="warning">{reviewWords().edited}</Banner>
          )}
          {refused && <Banner tone="warning">{words().outdated}</Banner>}
          {refused && <Refusal {...refused} state={() => undefined} />}
          {!refused && stages.length === 0 && <Banner tone="info">{words().submitted}</Banner>}
          {review()}
        </>
      )}
    </StageCycle>
  );
}

/** Undefined unless all records belong to one stage of one kind of import. */
function commonStage({ records }: Draft): string | undefined {
  return kinds
    .map((kind) => [...new Set(records.map((record) => stageOf(kind, record)))])
    .find((names) => names.length === 1 && names[0])?.[0];
}

async function checkDrafts(all: readonly Draft[], job: Check) {
  const open = new Map<string, Draft[]>();
  for (const draft of all) {
    if (toHex(draft.chainId) !== toHex(job.context.chainId))
      throw pageError("E_CHAIN", draftWords().otherChain);
    const name = commonStage(draft);
    if (!name) throw pageError("E_DRAFT", words().foreignDraft);
    const outcomes = await forecast(draft.chainId, draft.records, job);
    if (outcomes.every(({ code }) => code === "E_REPLAY")) continue;
    const refused = outcomes.find((outcome) => !isAccepted(outcome));
    if (refused) return { stages: [], refused };
    open.set(name, [...(open.get(name) ?? []), draft]);
  }
  return { stages: Array.from(open, ([name, drafts]) => ({ name, drafts })) };
}
