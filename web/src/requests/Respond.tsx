import { missingSigners } from "circula";
import { newDraft } from "circula/internal";
import { Download } from "lucide-preact";
import { useEffect, useState } from "preact/hooks";
import { to } from "../address.ts";
import { Banner } from "../components/Banner.tsx";
import { Button } from "../components/Button.tsx";
import { Option } from "../components/Form.tsx";
import { Section } from "../components/Layout.tsx";
import { Problem } from "../components/Problem.tsx";
import { canSignHere } from "../connection.ts";
import { useFunding } from "../deals/use_funding.tsx";
import { decline, type SingleDraft, submitOrAsk, submitOrGive, submittable } from "../draft/envelopes.ts";
import { downloadDraft } from "../draft/files.ts";
import { isBankRecord, totalOf } from "../draft/money_requests.ts";
import { useOwnKeys, useSigningKeys } from "../draft/own_keys.ts";
import { check, isAccepted, type Prepared } from "../draft/prepare.ts";
import { asAnswer } from "../draft/problems.ts";
import { Refusal } from "../draft/Refusal.tsx";
import { Review } from "../draft/Review.tsx";
import { Records } from "../draft/review/Records.tsx";
import type { Job } from "../draft/Submitter.tsx";
import { words as draftWords } from "../draft/words.ts";
import { TextForm } from "../identity/TextForm.tsx";
import { UnlockKeys } from "../identity/UnlockKeys.tsx";
import { useAttempt } from "../identity/use_attempt.ts";
import { fetchRequest, type LoadedRequest, missingIn } from "./load.ts";
import { lacksSigners, type Takeover, takeoverOf } from "./takeover.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: LoadedRequest;
  readonly submit: (job: Job) => void;
}

const awaitingUs = ({ group, context }: LoadedRequest) =>
  group.filter(({ stored }) =>
    stored.signers.some(({ oid, signature }) => oid === context.oid && signature.length === 0),
  );

const refreshMs = 5000;

/** Keeps the signatures current, and reloads once a request closes. It never adds a record to the review. */
function useCurrentGroup(of: LoadedRequest, reload: () => void) {
  const [latest, setLatest] = useState({ of, group: of.group });
  const refresh = async (signal?: AbortSignal) => {
    const group = await Promise.all(of.group.map(({ id }) => fetchRequest(id, of.context, signal)));
    const isOpen = group.every(({ status }) => status === "open");
    if (isOpen) setLatest({ of, group });
    else reload();
    return isOpen ? group : undefined;
  };
  useEffect(() => {
    const stop = new AbortController();
    // Signing refreshes again, and reports any error.
    const timer = setInterval(
      () => document.hidden || refresh(stop.signal).catch(() => undefined),
      refreshMs,
    );
    return () => {
      stop.abort();
      clearInterval(timer);
    };
  }, [of]);
  return { group: latest.of === of ? latest.group : of.group, refresh };
}

/** Signs, submits or declines an open request. */
export function Respond({
  of: loaded,
  submit,
  reload,
  takeOver,
}: Props & { reload: () => void; takeOver: (takeover: Takeover) => void }) {
  const { group, refresh } = useCurrentGroup(loaded, reload);
  const of = { ...loaded, group, missing: missingIn(group) };
  const { context, proofs } = of;
  const { reviewed, holds, notice, isLoading } = useFunding(of, of.missing);
  const keys = useOwnKeys();
  const [isDeclining, setDeclining] = useState(false);
  const { attempt, isBusy, problem } = useAttempt();
  if (isDeclining) return <Decline of={of} submit={submit} cancel={() => setDeclining(false)} />;

  const isLocked = (key: string) => !keys.some((own) => own.key === key);
  const takeover = takeoverOf(of, keys);
  const action = lacksSigners(of) ? undefined : actionFor([...group, ...holds], isLocked);
  const sign = async () => {
    // Others may have responded during the review, and the ledger would execute even a declined draft.
    const latest = await refresh();
    if (!latest || actionFor([...latest, ...holds], isLocked) !== action) return;
    // A new hold names the keys that were missing.
    if (holds.length > 0 && missingIn(latest).length !== of.missing.length) return;
    const envelopes = [
      ...submitOrGive(latest, keys, context),
      ...holds.map(({ draft }) => submitOrAsk(draft, keys, context)),
    ];
    submit({
      envelopes,
      isIndependent: isBankRecord(of.request.record),
      reviewed: reviewed.draft.records,
      awaited: missingIn([...latest, ...holds]).filter(isLocked),
    });
  };
  const say = draftWords();
  const canDecline = canSignHere && awaitingUs(of).length > 0;
  return (
    <>
      {problem && <Problem problem={problem} />}
      {actionFor(group, isLocked) !== actionFor(loaded.group, isLocked) && (
        <Banner tone="info" title={words().changed}>
          {words().changedWhy}
        </Banner>
      )}
      {of.omitted && <Banner tone="warning">{words().omitted(of.omitted)}</Banner>}
      {lacksSigners(of) && <Banner tone="warning">{words().takeover.lacksSigners}</Banner>}
      {takeover === "blocked" && <Banner tone="info">{words().takeover.blocked}</Banner>}
      <Review
        total={totalOf(reviewed.draft.records, of.state)}
        of={reviewed}
        missing={missingIn([...group, ...holds])}
        action={action}
        isReceived
        onConfirm={() => attempt(() => asAnswer(sign()))}
        isBusy={isBusy || isLoading}
        recheck={reload}
        funding={notice}
        buttons={[
          typeof takeover === "object" && (
            <Button kind={action ? undefined : "primary"} onClick={() => takeOver(takeover)}>
              {words().takeover.button}
            </Button>
          ),
          canDecline && (
            <Button kind="danger" onClick={() => setDeclining(true)}>
              {words().decline}
            </Button>
          ),
        ]}
        fileButtons={
          <>
            {group.map((one, at) => (
              <Button key={one.id} icon={Download} onClick={() => downloadDraft(one.draft, proofs)}>
                {say.download} {group.length > 1 && at + 1}
              </Button>
            ))}
            <Button href={to("draft")}>{say.addCopies}</Button>
          </>
        }
      />
    </>
  );
}

export function actionFor(group: readonly SingleDraft[], isLocked: (key: string) => boolean) {
  const missing = missingIn(group);
  if (!missing.some(isLocked)) return missing.length > 0 ? "signAndSubmit" : "submit";
  if (missing.every(isLocked)) return undefined;
  return submittable(group, (draft) => !missingSigners(draft).some(isLocked)) > 0 ? "mixed" : "sign";
}

const maxReasonBytes = 200;

function Decline({ of, submit, cancel }: Props & { cancel: () => void }) {
  const say = words();
  const { draft, state, missing, context } = of;

  const [refusal, setRefusal] = useState<Prepared["forecast"][number]>();
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const isBatch = isBankRecord(of.request.record) && of.group.length > 1;
  const declined = awaitingUs(
    chosen.length > 0 ? { ...of, group: of.group.filter((_, at) => chosen.includes(at)) } : of,
  );
  const choice = (at: number) =>
    isBatch && (
      <Option
        checked={chosen.includes(at)}
        onChange={(isChosen) =>
          setChosen(isChosen ? [...chosen, at] : chosen.filter((other) => other !== at))
        }
      >
        {say.declineOne(at + 1)}
      </Option>
    );
  const keys = useSigningKeys().filter(
    ({ key, usage }) => missing.includes(key) || usage === "officer" || usage === "cdo",
  );
  const send = async (reason: string) => {
    const text = reason.normalize();
    if (!text) return say.noReason;
    if (new TextEncoder().encode(text).length > maxReasonBytes) return say.longReason;
    const envelope = decline(declined, text, keys, context);
    // Even a refused record stays in the log, with any personal information in its reason.
    const { forecast } = await check(
      newDraft(
        context.chainId,
        envelope.records.map(({ bytes }) => bytes),
      ),
    );
    setRefusal(forecast.find((outcome) => !isAccepted(outcome)));
    if (forecast.every(isAccepted)) submit({ envelopes: [envelope], reviewed: draft.records });
    return undefined;
  };
  const back = <Button onClick={cancel}>{draftWords().back}</Button>;
  return (
    <Section title={say.declineRequest}>
      <Records records={draft.records} state={state} noteAt={choice} />
      {keys.length === 0 ? (
        <>
          <p>{say.declineKey}</p>
          <UnlockKeys actions={back} />
        </>
      ) : (
        <TextForm
          submit={isBatch ? say.declineSome(declined.length, of.group.length) : say.declineRequest}
          label={say.reason}
          hint={say.reasonHint}
          send={send}
          onCancel={cancel}
        >
          {refusal && <Refusal {...refusal} state={state} />}
        </TextForm>
      )}
    </Section>
  );
}
