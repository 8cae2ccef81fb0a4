import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Organisation } from "../ledger/NameLinks.tsx";
import { moment } from "../time.ts";
import { addressOf, type Task } from "./task.ts";
import { words } from "./words.ts";

/** A recovery key can take over an institution, so it must stand out from routine tasks. */
export function RecoveryWarnings({ tasks, hasLink }: { tasks: readonly Task[]; hasLink?: boolean }) {
  const say = words();
  const warning = (task: Task) => {
    if (!task.recovery) return null;
    const { exchange, institution } = task.recovery;
    return (
      <Banner
        key={task.id}
        tone="down"
        actions={hasLink && <Button href={addressOf(task)}>{say.reviewKey}</Button>}
      >
        <p>
          {say.recovery(
            <Organisation oid={exchange} />,
            <Organisation oid={institution} />,
            moment(task.next.due_ms ?? 0),
          )}
        </p>
      </Banner>
    );
  };
  return <>{tasks.map(warning)}</>;
}
