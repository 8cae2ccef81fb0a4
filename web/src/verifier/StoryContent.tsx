import { storyLabel, type TitleStory } from "circula/internal";
import { share } from "../amount.ts";
import { Facts } from "../components/Facts.tsx";
import { UserText } from "../components/UserText.tsx";
import { capitalised, inBothLanguages, language } from "../language.ts";
import { StoryTable } from "../ledger/StoryTable.tsx";
import { rightKinds } from "../ledger/titles.ts";
import { words as ledgerWords } from "../ledger/words.ts";
import { listed } from "../listed.ts";
import { moment } from "../time.ts";
import { Finding } from "./Finding.tsx";

const words = inBothLanguages(
  {
    extract: "Extract from the register of data titles",
    asOf: "As of",
    state: "Status",
    charges: "Charges in force",
    history: "History",
  },
  { extract: "数据产权登记摘录", asOf: "截至", state: "状态", charges: "现行权利负担", history: "历史记录" },
);

/** The content of a title's extract. */
export function StoryContent({ story }: { story: TitleStory }) {
  const say = words();
  const named = (id: string) => [<UserText text={story.names.get(id) ?? ""} />, ` (${id})`];
  const holders = story.rights.map(
    ({ letter, changes }) =>
      [
        capitalised(ledgerWords().rights[rightKinds[letter]]),
        listed((changes.at(-1)?.after ?? []).map(({ oid, ppm }) => [named(oid), ` ${share(ppm)}`])),
      ] as const,
  );
  return (
    <section class="stack">
      <Finding title={say.extract} claim={named(story.id)} />
      <Facts
        rows={[
          [say.asOf, moment(story.timeMs)],
          [say.state, storyLabel(language(), "states", story.state)],
          ...holders,
        ]}
      />
      <StoryTable story={story} events={story.events.filter(({ isOpen }) => isOpen)} caption={say.charges} />
      <StoryTable story={story} events={story.events} caption={say.history} />
      <p>{storyLabel(language(), "notes", "unproven")}</p>
    </section>
  );
}
