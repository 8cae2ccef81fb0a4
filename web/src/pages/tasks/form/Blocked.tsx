import { isOrganisationCode } from "circula/internal";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Cause } from "../../../components/errors/Cause.tsx";
import { splitAtIds } from "../../../components/errors/explain.ts";
import { Disclosure } from "../../../components/Layout.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { loadTasks, type Next } from "../../../ledger/deal/next.ts";
import { SubjectLink } from "../../../ledger/SubjectLink.tsx";
import { MissingFilings } from "../../../ledger/security/MissingFilings.tsx";
import { missingText } from "../../../ledger/security/words.ts";
import { isObjectId } from "../../../ledger/subject_address.ts";
import { useLoaded } from "../../../loaded.ts";
import { blockedReason } from "../../../tasks/columns.tsx";
import { words } from "../../../tasks/form/words.ts";
import type { Task } from "../../../tasks/task.ts";

interface Props {
  readonly task: Task;
  readonly cause: NonNullable<Next["blocked"]>;
  readonly reader: string;
}

/** The cause of a blocked task, and the filings that would unblock it. */
export function Blocked({ task: { id, subject, kind }, cause, reader }: Props) {
  const say = words();
  const isGate = missingText(cause.code) !== undefined;
  const loaded = useLoaded(
    async (signal) => (isGate ? loadTasks({ of: subject, kind }, signal) : []),
    [subject],
  );
  const linked = (part: string) =>
    isObjectId(part) || isOrganisationCode(part) ? <SubjectLink id={part} /> : <UserText text={part} />;
  return (
    <Answer of={loaded} isPart>
      {(subjects) => {
        const tasks = subjects.find((one) => one.subject === subject)?.tasks ?? [];
        return (
          <>
            <Banner tone="warning" title={say.blocked(blockedReason(cause.code))}>
              <Disclosure title={say.details} open={isGate}>
                <Cause of={cause}>{(text) => splitAtIds(text).map(linked)}</Cause>
              </Disclosure>
            </Banner>
            <MissingFilings tasks={tasks.map((task) => ({ ...task, id }))} reader={reader} />
          </>
        );
      }}
    </Answer>
  );
}
