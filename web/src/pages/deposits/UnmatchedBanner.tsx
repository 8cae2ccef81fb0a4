import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { asAnswer } from "../../draft/problems.ts";
import { loadUnmatched } from "../../draft/transfers/lines.ts";
import { words } from "../../draft/transfers/words.ts";
import { useLoaded } from "../../loaded.ts";

export default function UnmatchedBanner({ exchange }: { exchange: string }) {
  const say = words();
  const loaded = useLoaded((signal) => asAnswer(loadUnmatched(exchange, signal)), [exchange]);
  return (
    <Answer of={loaded} isPart>
      {(list) => {
        if (typeof list === "string")
          return (
            <Banner tone="info" title={say.unavailable[list]}>
              {say.notShared}
            </Banner>
          );
        const open = list.lines.filter(({ status }) => status === "open").length;
        const link = (
          <Button href={to("import", "deposits", { unmatched: exchange })}>{say.unmatched}</Button>
        );
        return (
          list.lines.length > 0 && (
            <Banner tone={open > 0 ? "warning" : "info"} title={say.unmatchedCount(open)} actions={link} />
          )
        );
      }}
    </Answer>
  );
}
