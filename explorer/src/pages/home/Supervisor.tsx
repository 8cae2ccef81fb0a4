import { to } from "../../address.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { useLoaded } from "../../loaded.ts";
import { OpenTable } from "../case/OpenTable.tsx";
import { isOwn, openCases, overdue } from "../case/open.ts";
import { words as caseWords } from "../case/words.ts";
import { Audit } from "./Audit.tsx";
import { Recoveries } from "./Recoveries.tsx";
import { words } from "./words.ts";

const mostUrgent = 10;

/** Cases with deadlines, and what the last audit found. */
export function Supervisor({ who }: { who: Who }) {
  const open = useLoaded((signal) => openCases(who, signal), [who.oid]);
  return (
    <>
      <Answer of={open}>
        {(found) => (
          <>
            <Sentence title={words().overview} at={String(found.nowMs)}>
              {caseWords().waiting(found.cases.length, overdue(found))}
              {caseWords().yours(found.cases.filter(isOwn).length)}
            </Sentence>
            <Recoveries who={who} />
            <OpenTable of={found} pageSize={mostUrgent} />
            <p>
              <a href={to("case")}>{words().cases(found.orders.length)}</a>
            </p>
          </>
        )}
      </Answer>
      <Audit />
    </>
  );
}
