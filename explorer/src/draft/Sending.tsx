import type { LedgerError, SignedEnvelope, Submission } from "circula";
import { useEffect, useState } from "preact/hooks";
import { askForText } from "../api.ts";
import type { ProblemDetails } from "../api_types.ts";
import { Problem } from "../components/Problem.tsx";
import { downloadText } from "../download.ts";
import { Contents } from "./Contents.tsx";
import { createdBy } from "./created.ts";
import { forget, send } from "./outbox.ts";
import { problemOf, refusal } from "./problems.ts";
import { words } from "./words.ts";

interface Props {
  readonly envelope: SignedEnvelope;
  /** It was sent before this page was loaded. */
  readonly isEarlier?: boolean;
  /** Another draft can follow when the ledger has accepted this one. */
  readonly takesMore: boolean;
  readonly onAccepted?: ((created: readonly Uint8Array[]) => void) | undefined;
  readonly startAgain: () => void;
}

type News =
  | { readonly state: "sent" }
  | { readonly state: "silent" | "refused"; readonly problem: ProblemDetails }
  | { readonly state: "decided"; readonly records: NonNullable<Submission["records"]> };

/** Sends, and says what became of it. */
export function Sending({ envelope, isEarlier, takesMore, onAccepted, startAgain }: Props) {
  const [news, setNews] = useState<News>({ state: "sent" });
  useEffect(() => {
    const stop = new AbortController();
    const silent = (fault: LedgerError) => setNews({ state: "silent", problem: problemOf(fault) });
    send(envelope, stop.signal, silent).then(
      ({ records = [] }) => {
        forget();
        setNews({ state: "decided", records });
        if (records.every(isAccepted)) onAccepted?.(envelope.records.map(createdBy));
      },
      (fault) => {
        if (stop.signal.aborted) return;
        forget();
        setNews({ state: "refused", problem: problemOf(fault) });
      },
    );
    return () => stop.abort();
  }, [envelope]);

  const say = words();
  const isKnown = news.state === "refused" || news.state === "decided";
  const isDone = news.state === "decided" && news.records.every(isAccepted);
  return (
    <div class="draft">
      {isEarlier && <p>{say.earlier}</p>}
      <div role="status">
        <Fate news={news} />
      </div>
      {isKnown && (takesMore || !isDone) && (
        <button type="button" onClick={startAgain}>
          {isDone ? say.another : say.again}
        </button>
      )}
      <h2>{say.whatWasSigned}</h2>
      <Contents records={envelope.records} />
    </div>
  );
}

function Fate({ news }: { news: News }) {
  const say = words();
  switch (news.state) {
    case "sent":
      return <p>{say.sending}</p>;
    case "silent":
      return (
        <>
          <Problem problem={news.problem} />
          <p>{say.stillSending}</p>
        </>
      );
    case "refused":
      return (
        <>
          <p class="problem-sentence">{say.notDone}</p>
          <Problem problem={news.problem} />
        </>
      );
    case "decided":
      return <Decided records={news.records} />;
  }
}

type Outcome = NonNullable<Submission["records"]>[number];

const isAccepted = ({ code }: Outcome) => code === "E_OK";

function Decided({ records }: { records: readonly Outcome[] }) {
  const say = words();
  const accepted = records.filter(isAccepted).length;
  const isWhole = accepted === records.length;
  return (
    <>
      <p class="problem-sentence">{isWhole ? say.done : accepted > 0 ? say.partlyDone : say.notDone}</p>
      {records.map((outcome, at) => (
        <div key={outcome.record}>
          {!isAccepted(outcome) && <Problem problem={refusal(outcome.code, outcome.detail)} />}
          {outcome.receipt && (
            <Receipt
              href={outcome.receipt}
              record={outcome.record}
              name={records.length > 1 ? say.receiptOf(at + 1) : say.receipt}
            />
          )}
        </div>
      ))}
    </>
  );
}

/** Proves to anybody what was signed and what the ledger made of it. */
function Receipt({ href, record, name }: { href: string; record: string; name: string }) {
  const [problem, setProblem] = useState<ProblemDetails>();
  const save = () =>
    askForText(href).then(
      (text) => downloadText(`${record.slice(0, 12)}.receipt.json`, "application/json", text),
      (fault) => setProblem(fault.problem),
    );
  return (
    <p>
      <button type="button" onClick={save}>
        {name}
      </button>
      {problem && <Problem problem={problem} />}
    </p>
  );
}
