import type { LedgerRecord, SignedEnvelope } from "circula";
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { Banner } from "../components/Banner.tsx";
import { createdBy } from "./created.ts";
import type { ResultProps } from "./new_record.ts";
import { type Outcome, send, unanswered } from "./outbox.ts";
import { isAccepted } from "./prepare.ts";
import { Result, requestOf } from "./Result.tsx";
import { words } from "./words.ts";

export interface Job {
  /** Submitted in order, until one fails. */
  readonly envelopes: readonly SignedEnvelope[];
  /** A failure does not stop the other envelopes. */
  readonly isIndependent?: boolean;
  /** Absent for an envelope from an earlier page. */
  readonly reviewed?: readonly LedgerRecord[];
  /** The keys that have yet to sign afterwards. */
  readonly awaited?: readonly string[];
}

interface Props extends ResultProps {
  /** Renders the review. */
  readonly children: (submit: (job: Job) => void) => ComponentChildren;
}

/** Replaces a review with its result. An unanswered envelope is resolved first, because the review could repeat it. */
export function Submitter({ children, onAccepted, onRequested, onRefused, onward }: Props) {
  const [job, setJob] = useState<Job | undefined>(() => {
    const envelope = unanswered();
    return envelope && { envelopes: [envelope] };
  });
  const [outcomes, setOutcomes] = useState<readonly Outcome[]>();
  const [isDelayed, setDelayed] = useState(false);
  const root = useRef<HTMLDivElement>(null);

  const run = async ({ envelopes, reviewed, isIndependent }: Job, signal: AbortSignal) => {
    const all: Outcome[] = [];
    for (const envelope of envelopes) {
      if (isIndependent || all.every(isAccepted))
        all.push(...(await send(envelope, signal, () => setDelayed(true))));
    }
    // A refusal would be lost in a long batch.
    setOutcomes(isIndependent ? all.toSorted((a, b) => Number(isAccepted(a)) - Number(isAccepted(b))) : all);
    if (!reviewed) return;
    if (!all.every(isAccepted)) return onRefused?.(all.find((outcome) => !isAccepted(outcome)));
    const requests = all.flatMap(({ record }) => requestOf(record) ?? []);
    if (requests.length > 0) onRequested?.(requests);
    else onAccepted?.(reviewed.map(createdBy));
  };
  useEffect(() => {
    if (!job) return undefined;
    const stop = new AbortController();
    root.current?.scrollIntoView({ block: "nearest" });
    run(job, stop.signal).catch((fault) => stop.signal.aborted || reportError(fault));
    return () => stop.abort();
  }, [job]);

  const restart = () => {
    setJob(undefined);
    setOutcomes(undefined);
    setDelayed(false);
  };
  const say = words();
  return (
    <div class="draft stack" ref={root}>
      {!job && children((next) => setJob((running) => running ?? next))}
      {job && !job.reviewed && (
        <Banner tone="info" title={say.earlier}>
          {say.earlierWhy}
        </Banner>
      )}
      {job && !outcomes && (
        <Banner tone="pending" title={say.submitting}>
          {isDelayed && say.retrying}
        </Banner>
      )}
      {job && outcomes && <Result {...job} outcomes={outcomes} onward={onward} restart={restart} />}
    </div>
  );
}
