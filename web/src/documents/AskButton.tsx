import { useState } from "preact/hooks";
import { Button } from "../components/Button.tsx";
import { Problem } from "../components/Problem.tsx";
import { useAttempt } from "../identity/use_attempt.ts";
import { askPortal, type Portal } from "../portal/client.ts";
import { words } from "../portal/words.ts";

interface Props {
  readonly portal: Portal;
  readonly task: {
    readonly action: "upload_document" | "credit_transfer" | "repair_connector";
    readonly of?: string;
    readonly digest?: string;
    readonly connector?: string;
  };
  readonly label: string;
}

/** Gives another organisation a task at the portal. */
export function AskButton({ portal, task, label }: Props) {
  const [isAsked, setAsked] = useState(false);
  const { attempt, isBusy, problem } = useAttempt();
  const ask = () => askPortal(portal, "/v1/tasks", { json: task, about: task.of }).then(() => setAsked(true));
  if (isAsked) return <p role="status">{words().asked}</p>;
  return (
    <div>
      <Button disabled={isBusy} onClick={() => attempt(ask)}>
        {label}
      </Button>
      {problem && <Problem problem={problem} />}
    </div>
  );
}
