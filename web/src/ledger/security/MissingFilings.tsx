import { Banner } from "../../components/Banner.tsx";
import { Actors } from "../deal/Actors.tsx";
import type { Next } from "../deal/next.ts";
import { addressOfTask } from "../deal/task_address.ts";
import { taskName } from "../deal/words.ts";
import { TitleName } from "../NameLinks.tsx";
import { words } from "./words.ts";

interface Props {
  /** Tasks with the id of their subject. Only those that ask for an attestation appear. */
  readonly tasks: readonly (Next & { readonly id: string })[];
  readonly reader: string;
}

/** The attestations that an application or deal lacks, and the organisations that can supply them. */
export function MissingFilings({ tasks, reader }: Props) {
  const say = words();
  const missing = tasks.filter(({ scope }) => scope);
  if (missing.length === 0) return null;
  return (
    <Banner tone="warning" title={say.required}>
      {missing.map((task) => {
        const isOwn = task.actors.includes(reader);
        return (
          <p>
            {isOwn ? (
              <a href={addressOfTask(task.id, task)}>{taskName(task.action)}</a>
            ) : (
              taskName(task.action)
            )}
            {" · "}
            <TitleName id={task.scope?.subject ?? ""} />
            {!isOwn && [" · ", say.waitingFor(<Actors of={task} reader={reader} />)]}
          </p>
        );
      })}
    </Banner>
  );
}
