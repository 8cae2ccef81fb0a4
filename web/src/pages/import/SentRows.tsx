// The owner's view of the rows that an exchange has sent.
import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Button } from "../../components/Button.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { Problem } from "../../components/Problem.tsx";
import { useAttempt } from "../../identity/use_attempt.ts";
import { useLoaded } from "../../loaded.ts";
import Files from "./Files.tsx";
import { endTask, fetchRows } from "./sent_rows.ts";
import { words } from "./words.ts";

export default function SentRows({ digest, who }: { digest: string; who: Who }) {
  const say = words().sentRows;
  const file = useLoaded(() => fetchRows(digest), [digest]);
  const { attempt, problem } = useAttempt();
  const decline = () => endTask(digest).then(() => location.assign(to("tasks")));
  return (
    <>
      <PageHeader
        title={say.title}
        actions={[<Button onClick={() => attempt(decline)}>{say.decline}</Button>]}
      >
        {say.summary}
      </PageHeader>
      {problem && <Problem problem={problem} />}
      <Answer of={file}>{(rows) => <Files files={[rows]} kind="products" who={who} />}</Answer>
    </>
  );
}
