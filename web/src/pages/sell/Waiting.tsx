// Shows who must act next and by when, and the way forward after a refusal.

import type { Shape } from "circula";
import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { Late } from "../../components/Late.tsx";
import { UserText } from "../../components/UserText.tsx";
import { Actors } from "../../ledger/deal/Actors.tsx";
import type { Next } from "../../ledger/deal/next.ts";
import { taskAddress } from "../../ledger/deal/task_address.ts";
import { actionLabel, outcomeLabel, taskName } from "../../ledger/deal/words.ts";
import { historyOf } from "../../ledger/history.ts";
import { Organisation, Organisations } from "../../ledger/NameLinks.tsx";
import { titleSubject } from "../../ledger/names.ts";
import { missingText } from "../../ledger/security/words.ts";
import { choiceWord } from "../../ledger/words.ts";
import { useLoaded } from "../../loaded.ts";
import { nextStartMs, type Progress, type Seller } from "../../selling/progress.ts";
import type { StageRequest } from "../../selling/requests.ts";
import { lastMoment, lastValid, moment } from "../../time.ts";
import { words } from "./words.ts";

interface Props {
  readonly progress: Progress;
  readonly seller: Seller;
}

const refusedEffect = 804;

/** One line on the party or date for which the title is waiting. */
export function NextParty({ progress: { title, turn, tasks, request, agreement }, seller }: Props) {
  const say = words();
  const { notice_ends_s = "0", registrar = "" } = title.fields;
  if (turn === "signers" && request) return <AwaitedSigners request={request} />;
  if (turn === "scheduled") return say.splitStarts(moment(nextStartMs(agreement, seller.nowMs) ?? 0));
  const task = tasks.find(({ scope }) => scope) ?? tasks.find(({ id }) => id === title.id);
  if (task?.blocked) return missingText(task.blocked.code) ?? say.certificateBlocked;
  if (task) return <Duty task={task} reader={seller.oid} />;
  return (
    title.status === "notice" && say.noticeUntil(lastValid(notice_ends_s), <Organisation oid={registrar} />)
  );
}

function Duty({ task, reader }: { task: Next; reader: string }) {
  const say = words();
  const { action, due_ms, overdue, otherwise } = task;
  const deadline = due_ms && say.deadline(lastMoment(Number(due_ms)));
  return (
    <>
      {say.waitingFor(<Actors of={task} reader={reader} />, actionLabel(action))}
      {deadline &&
        (overdue ? (
          <Late until={deadline} />
        ) : (
          [deadline, otherwise && say.otherwise(outcomeLabel(otherwise))]
        ))}
    </>
  );
}

function AwaitedSigners({ request: { waitingFor, record } }: { request: StageRequest }) {
  const deadline = lastMoment(Number(record.fields.expires_at_ms));
  const signers = <Organisations of={waitingFor} />;
  return waitingFor.length > 0 ? words().mustSign(signers, deadline) : words().mustSubmit(deadline);
}

export function Objections({ progress: { title, tasks }, seller }: Props) {
  const ids = new Set(tasks.map(({ id }) => id).filter((id) => id !== title.id));
  return Array.from(ids, (id) => {
    const pending = tasks.filter((task) => task.id === id);
    const own = pending.find(({ actors }) => actors.includes(seller.oid));
    const actions = [
      <Button href={to("object", "objection", id)}>{words().viewObjection}</Button>,
      own && <Button href={taskAddress(id, own.action)}>{taskName(own.action)}</Button>,
    ];
    return (
      <Banner key={id} tone="warning" title={words().objection} actions={actions}>
        {pending.map((task) => (
          <p>
            <Duty task={task} reader={seller.oid} />
          </p>
        ))}
      </Banner>
    );
  });
}

/** `restart` is the address of the request's form, unless that form is already shown. */
export function RequestNotice({ request, restart }: { request: StageRequest; restart: string | undefined }) {
  const say = words();
  const { id, status, declinedBy, reason } = request;
  if (status === "executed") return null;
  const actions = [
    <Button href={to("inbox", id)}>{say.viewRequest}</Button>,
    restart && <Button href={restart}>{say.startAgain}</Button>,
  ];
  if (status === "open") {
    return (
      <Banner
        tone="pending"
        title={request.stage === "split" ? say.splitWaits : say.waiting.signers}
        actions={actions}
      >
        <p>
          <AwaitedSigners request={request} />
        </p>
        {!restart && <p>{say.staysOpen}</p>}
      </Banner>
    );
  }
  const closed = status === "expired" ? say.requestExpired : say.requestFailed;
  return (
    <Banner
      tone="warning"
      title={declinedBy ? say.declined(<Organisation oid={declinedBy} />) : closed}
      actions={actions}
    >
      {reason && <p>{say.reason(<UserText text={reason} />)}</p>}
      <p>{say.requestAgain}</p>
    </Banner>
  );
}

export function Ended({ title, state, stage }: Progress) {
  const say = words();
  const again = (
    <Button kind="primary" href={to("sell", title.id, { stage })}>
      {say.applyAgain}
    </Button>
  );
  return (
    <Banner tone="warning" title={state === "refused" ? say.refused : say.notSaleable} actions={again}>
      {state === "refused" && <RefusalReason id={title.id} />}
      {state === "lapsed" && <p>{say.lapsed(lastMoment(title.endsMs))}</p>}
    </Banner>
  );
}

function RefusalReason({ id }: { id: string }) {
  const refusal = useLoaded(
    async (signal) => {
      const history = await historyOf<Shape<"AssetRefused">>(titleSubject(id), signal);
      return history?.rows.findLast(({ type }) => type === refusedEffect)?.fields ?? {};
    },
    [id],
  );
  return (
    <Answer of={refusal} isPart>
      {({ reason, note }) => (
        <p>{words().reason([choiceWord(reason), note && [" · ", <UserText text={note} />]])}</p>
      )}
    </Answer>
  );
}
