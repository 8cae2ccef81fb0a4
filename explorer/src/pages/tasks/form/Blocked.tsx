import { isOrganisationCode } from "circula";
import { Answer } from "../../../components/Answer.tsx";
import { Banner } from "../../../components/Banner.tsx";
import { Disclosure } from "../../../components/Layout.tsx";
import { UserText } from "../../../components/UserText.tsx";
import { loadTranslator } from "../../../draft/Refusal.tsx";
import { loadTasks, type Next } from "../../../ledger/deal/next.ts";
import { SubjectLink } from "../../../ledger/SubjectLink.tsx";
import { MissingFilings } from "../../../ledger/security/MissingFilings.tsx";
import { missingText } from "../../../ledger/security/words.ts";
import { isObjectId } from "../../../ledger/subject_address.ts";
import { useLoaded } from "../../../loaded.ts";
import { blockedReason } from "../columns.tsx";
import type { Task } from "../task.ts";
import { words } from "./words.ts";

interface Props {
  readonly task: Task;
  readonly cause: NonNullable<Next["blocked"]>;
  readonly reader: string;
}

/** The cause of a blocked task, and the filings that would unblock it. */
export function Blocked({ task: { id, subject, kind }, cause: { code, detail }, reader }: Props) {
  const say = words();
  const isGate = missingText(code) !== undefined;
  const loaded = useLoaded(
    (signal) => Promise.all([loadTranslator(), isGate ? loadTasks({ of: subject, kind }, signal) : []]),
    [subject],
  );
  const linked = (part: string) =>
    isObjectId(part) || isOrganisationCode(part) ? <SubjectLink id={part} /> : <UserText text={part} />;
  return (
    <Answer of={loaded} isPart>
      {([translate, subjects]) => {
        const tasks = subjects.find((one) => one.subject === subject)?.tasks ?? [];
        return (
          <>
            <Banner tone="warning" title={say.blocked(blockedReason(code))}>
              <Disclosure title={say.details} open={isGate}>
                <p>
                  {translate(detail)
                    .split(/\b([0-9A-Z]{18}|[a-z]{2}-[0-9a-z]{26})\b/)
                    .map(linked)}
                </p>
              </Disclosure>
            </Banner>
            <MissingFilings tasks={tasks.map((task) => ({ ...task, id }))} reader={reader} />
          </>
        );
      }}
    </Answer>
  );
}
