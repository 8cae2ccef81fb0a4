import { to } from "../../address.ts";
import { money } from "../../amount.ts";
import type { Who } from "../../api_types.ts";
import { Answer } from "../../components/Answer.tsx";
import { Sentence } from "../../components/Sentence.tsx";
import { useLoaded } from "../../loaded.ts";
import { trustThisNode } from "../../proof/check.ts";
import { ProofNote } from "../../proof/Proof.tsx";
import { stateOf } from "../../proof/use_proof.ts";
import { linesOf } from "../income/choice.tsx";
import { loadIncome, type Statement } from "../income/load.ts";
import { Places } from "../income/Places.tsx";
import { periodText } from "../income/periods.ts";
import { words as incomeWords } from "../income/words.ts";
import { TasksLine } from "./TasksLine.tsx";
import { words } from "./words.ts";

const currency = "CNY";

/** What it earned this month, paid and reported apart, and what waits for its signature. */
export function Member({ who }: { who: Who }) {
  const statement = useLoaded(
    (signal) => loadIncome(undefined, { oid: who.oid, currency, signal }),
    [who.oid],
  );
  const trust = () => void trustThisNode().then(statement.again);
  return (
    <>
      <Answer of={statement}>{(value) => <Earned statement={value} trust={trust} />}</Answer>
      <TasksLine who={who} />
    </>
  );
}

function Earned({ statement, trust }: { statement: Statement; trust: () => void }) {
  const { period, isOpen, file, checked, isAnswer } = statement;
  const { proven } = checked;
  const say = incomeWords();
  const { lines = [], amountMinor = 0n } = proven?.income ?? {};
  const earned = isOpen ? say.soFar : say.earned;
  return (
    <>
      <Sentence title={words().overview} at={proven?.timeMs}>
        {!proven || !isAnswer
          ? say.noProof
          : proven.version === "0"
            ? say.never(say.you, currency)
            : lines.length === 0
              ? say.nothing(say.you, periodText(period))
              : earned(say.you, money(amountMinor, currency), periodText(period))}
      </Sentence>
      {isAnswer && <Places lines={lines} currency={currency} address={(choice) => linesOf(period, choice)} />}
      <ProofNote proof={stateOf(file, checked, isAnswer)} trust={trust} />
      {lines.length > 0 && (
        <p>
          <a href={to("income", period)}>{words().eachLine}</a>
        </p>
      )}
    </>
  );
}
