// "#/import/deposits?unmatched=EXCHANGE": the portal's list of unmatched money, as the rows of an import.
import { Reading } from "circula/internal";
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { EmptyState } from "../../components/EmptyState.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { asAnswer } from "../../draft/problems.ts";
import { Submitter } from "../../draft/Submitter.tsx";
import { cellsOf, loadUnmatched } from "../../draft/transfers/lines.ts";
import { words as transferWords } from "../../draft/transfers/words.ts";
import { language } from "../../language.ts";
import { useLoaded } from "../../loaded.ts";
import { columnNamed } from "./definition.ts";
import { Run } from "./Run.tsx";
import { words } from "./words.ts";

export default function Unmatched({ exchange, who }: { exchange: string; who: Who }) {
  const [say, shared] = [words().payers, transferWords()];
  const loaded = useLoaded((signal) => asAnswer(loadUnmatched(exchange, signal)), []);
  return (
    <>
      <PageHeader context={<a href={to("deposits")}>{shared.pages.deposits}</a>} title={shared.unmatched}>
        {say.fromPortal}
      </PageHeader>
      <Answer of={loaded} isPart>
        {(list) => {
          if (typeof list === "string") return <Banner tone="warning" title={shared.unavailable[list]} />;
          if (list.lines.length === 0) return <EmptyState title={say.none} />;
          const input = list.lines.map((line, at) => ({
            row: at + 1,
            cells: cellsOf(line, exchange),
            problems: [],
          }));
          return (
            <Submitter>
              {() => (
                <>
                  {list.hasMore && <Banner tone="info">{say.more}</Banner>}
                  <Run
                    key={JSON.stringify(list.lines)}
                    kind="deposits"
                    who={who}
                    input={input}
                    reading={new Reading()}
                    language="zh"
                    headingOf={(name) => columnNamed("deposits", name)?.[language()] ?? name}
                    onListChanged={loaded.again}
                  />
                </>
              )}
            </Submitter>
          );
        }}
      </Answer>
    </>
  );
}
