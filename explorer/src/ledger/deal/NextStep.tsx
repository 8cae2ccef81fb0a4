import { listed } from "../../listed.ts";
import { lastMoment } from "../../time.ts";
import { Organisation } from "../NameLinks.tsx";
import { wordFor } from "../words.ts";
import type { Next } from "./next.ts";
import { actionLabel, outcomeLabel, words } from "./words.ts";

interface Props {
  readonly next: Next;
  /** The organisation that is signed in: it is addressed, and others are named. */
  readonly reader: string | undefined;
  /** A sentence begins with it. */
  readonly isFirst?: boolean;
}

/** "Vendor B is to deliver by 12 May 2026, or the buyer may end the contract", without a full stop. */
export function NextStep({ next, reader, isFirst = false }: Props) {
  const say = words();
  const { actors: who, due_ms, otherwise, blocked } = next;
  const action = actionLabel(next.action);
  // The deadline of "decide_instead" was the registrar's.
  const isTakeover = next.action === "decide_instead";
  const late = next.overdue && !isTakeover;
  const isOne = who.length < 2 && !isReader(next, reader);
  const actors = <Actors of={next} reader={reader} isFirst={isFirst} />;
  const clause = next.optional
    ? say.may(actors, action)
    : (late ? say.wasTo : say.isTo)(actors, isOne, action);
  return (
    <>
      {clause}
      {due_ms && !isTakeover && say.by(lastMoment(Number(due_ms)))}
      {otherwise && (late ? say.now : say.orElse)(outcomeLabel(otherwise))}
      {blocked && say.blocked(blocked.code)}
    </>
  );
}

/** Whose turn it is. */
export function Actors({ of: next, reader, isFirst = false }: Omit<Props, "next"> & { of: Next }) {
  const say = words();
  const who = next.actors;
  const others = who.filter((oid) => oid !== reader).map((oid) => <Organisation key={oid} oid={oid} />);
  if (isReader(next, reader)) return <>{listed([isFirst ? say.youFirst : say.you, ...others])}</>;
  if (who.length > 0) return <>{listed(others)}</>;
  return <>{wordFor(say.roles, next.role)}</>;
}

function isReader({ actors }: Next, reader: string | undefined): boolean {
  return reader !== undefined && actors.includes(reader);
}
