import type { StoryEvent, TitleStory } from "circula/internal";
import { StoryTable } from "../../ledger/StoryTable.tsx";
import { rightKinds } from "../../ledger/titles.ts";
import { Receipt } from "../../proof/Receipt.tsx";
import { addressOf } from "../../titles/Party.tsx";
import { standingOf } from "../../titles/standing.ts";
import { words } from "../../titles/words.ts";
import { SharesChart } from "./SharesChart.tsx";

/** Every event of the title up to the story's time. */
export default function Changes({ story }: { story: TitleStory }) {
  const { id, rights, events, timeMs } = story;
  const say = words();
  const { state, ms } = standingOf(story);
  const hasMoved = rights.some(({ changes }) => changes.length > 1);
  return (
    <>
      {hasMoved && (
        <SharesChart
          story={story}
          rights={rights.map(({ letter, changes }) => ({ kind: rightKinds[letter], changes }))}
          nowMs={timeMs}
          endedMs={state === "in_force" ? timeMs : ms}
        />
      )}
      <StoryTable
        {...{ story, events, addressOf }}
        caption={say.chainOfTitle}
        file={`changes-${id}`}
        actions={receipt}
      />
      {hasMoved && <p class="quiet">{say.forParties}</p>}
    </>
  );
}

const receipt = ({ facts: { record, signers } }: StoryEvent) => record && signers && <Receipt id={record} />;
