// The cycle of an import: check, review a stage, send it, and check again.
import { type Draft, toHex, writeDraft } from "circula";
import { Download } from "lucide-preact";
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { count } from "../../amount.ts";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Section } from "../../components/Layout.tsx";
import { Problem } from "../../components/Problem.tsx";
import { downloadText } from "../../download.ts";
import { type SigningContext, signingContext } from "../../draft/context.ts";
import type { Outcome } from "../../draft/outbox.ts";
import { useSigningKeys } from "../../draft/own_keys.ts";
import { isAccepted } from "../../draft/prepare.ts";
import { asAnswer } from "../../draft/problems.ts";
import { Refusal } from "../../draft/Refusal.tsx";
import type { SigningKey } from "../../draft/signing_keys.ts";
import type { BankLine } from "../../draft/transfers/lines.ts";
import { words as draftWords } from "../../draft/words.ts";
import { useLoaded } from "../../loaded.ts";
import type { Job } from "./plan.ts";
import { StageReview } from "./StageReview.tsx";
import { sendStage } from "./sending.ts";
import { isOvertaken, recordBody, type Stage } from "./stages.ts";
import type { StageRows } from "./Totals.tsx";
import { words } from "./words.ts";

export interface Check extends Job {
  readonly context: SigningContext;
  readonly unlocked: readonly SigningKey[];
}

interface Props<Checked> {
  readonly check: (job: Check) => Promise<Checked>;
  /** A change repeats the check. */
  readonly settings?: string;
  /** Asks other signers through the approval inbox, if a draft fits. */
  readonly usesInbox?: boolean;
  /** `review` renders the next stage, if there is one. */
  readonly children: (
    checked: Checked,
    controls: {
      review: (rowsOf?: (stage: string) => StageRows) => ComponentChildren;
      again: () => void;
      handedOver: ReadonlySet<string>;
    },
  ) => ComponentChildren;
}

export interface Stages {
  readonly stages: readonly Stage[];
  /** The statement lines of their records. */
  readonly lines?: readonly BankLine[];
  /** Stores the lines of a stage for the second signer. */
  readonly share?: (stage: Stage) => Promise<void>;
}

const bodiesOf = ({ records }: Draft) => records.map(recordBody);

export function StageCycle<Checked extends Stages>({ check, settings, usesInbox, children }: Props<Checked>) {
  const say = words();
  const unlocked = useSigningKeys();
  const confirmed = useRef<Stage & Pick<Stages, "share">>(undefined);
  const [round, setRound] = useState(0);
  const [progress, setProgress] = useState<Parameters<Job["progress"]> | "delayed">();
  const [sent, setSent] = useState(0);
  const [refusal, setRefusal] = useState<Outcome>();
  const [unfinished, setUnfinished] = useState<readonly Stage[]>([]);
  const version = [round, settings, unlocked.length].join();

  const onOutcomes = ({ name }: Stage, outcomes: readonly Outcome[]) => {
    setSent(
      (before) => before + outcomes.filter((one) => isAccepted(one) && one.record.name !== "APPROVAL").length,
    );
    setRefusal(
      (before) => before ?? outcomes.find((one) => !isAccepted(one) && !isOvertaken(name, one.code)),
    );
  };
  const advance = async (signal: AbortSignal) => {
    const job: Job = { signal, progress: (...state) => setProgress(state) };
    const stage = confirmed.current;
    confirmed.current = undefined;
    if (stage) {
      await stage.share?.(stage);
      const drafts = await sendStage(stage, unlocked, {
        ...job,
        inbox: usesInbox ? await signingContext(signal) : undefined,
        onOutcomes: (outcomes) => onOutcomes(stage, outcomes),
        onDelay: () => setProgress("delayed"),
      });
      if (drafts.length > 0) setUnfinished((before) => [...before, { ...stage, drafts }]);
    }
    const context = await signingContext(signal);
    return { checked: await check({ ...job, context, unlocked }), context, version };
  };
  const { value, problem } = useLoaded((signal) => asAnswer(advance(signal)), [version]);
  const again = (stage?: typeof confirmed.current) => {
    confirmed.current = stage;
    setProgress(undefined);
    setRefusal(undefined);
    setRound(round + 1);
  };

  const current = value?.version === version ? value : undefined;
  const handedOver = new Set(unfinished.flatMap(({ drafts }) => drafts.flatMap(bodiesOf)));
  const next = current?.checked.stages
    .map((stage) => ({
      ...stage,
      drafts: stage.drafts.filter((draft) => bodiesOf(draft).some((body) => !handedOver.has(body))),
    }))
    .find(({ drafts }) => drafts.length > 0);
  const review = (rowsOf?: (stage: string) => StageRows) =>
    current &&
    next && (
      <StageReview
        key={`${version} ${next.name}`}
        stage={next}
        rows={rowsOf?.(next.name)}
        context={current.context}
        lines={current.checked.lines}
        asks={Boolean(usesInbox) && current.context.hasInbox}
        onConfirm={() => again({ ...current.checked, ...next })}
      />
    );
  const awaited = unfinished.filter(
    ({ name }) => !current || current.checked.stages.some((stage) => stage.name === name),
  );
  return (
    <>
      {sent > 0 && <Banner tone="valid" title={say.sent(count(sent))} />}
      {refusal && <Refusal {...refusal} state={() => undefined} />}
      {awaited.length > 0 && <DraftFiles stages={awaited} />}
      {problem && (
        <>
          <Problem problem={problem} />
          <div class="actions">
            <Button onClick={() => again()}>{draftWords().recheck}</Button>
          </div>
        </>
      )}
      {current && children(current.checked, { review, again: () => again(), handedOver })}
      {!current &&
        !problem &&
        (progress === "delayed" ? (
          <Banner tone="pending">{draftWords().retrying}</Banner>
        ) : (
          <Progress of={progress} />
        ))}
    </>
  );
}

function Progress({
  of: [activity, done, total] = ["checking", 0, 0],
}: {
  of: Parameters<Job["progress"]> | undefined;
}) {
  const title = words().activities[activity];
  return (
    <Section title={title}>
      <progress aria-label={title} max={total} value={done} />
      <p role="status">{total > 0 && `${count(done)} / ${count(total)}`}</p>
    </Section>
  );
}

function DraftFiles({ stages }: { stages: readonly Stage[] }) {
  const files = stages.flatMap(({ name, drafts }) =>
    drafts.map((draft) => ({
      draft,
      file: `${name}-${toHex(draft.records[0]?.id.slice(0, 6) ?? new Uint8Array())}.draft.json`,
    })),
  );
  return (
    <Section title={words().cosigners}>
      <p>{words().cosignersHow}</p>
      <div class="actions">
        {files.map(({ draft, file }) => (
          <Button
            key={file}
            icon={Download}
            onClick={() => downloadText(file, "application/json", writeDraft(draft))}
          >
            {file}
          </Button>
        ))}
      </div>
    </Section>
  );
}
