import { listed } from "../../listed.ts";
import { lastMoment } from "../../time.ts";
import { Organisation } from "../NameLinks.tsx";
import { isLate, isPossible, type Next } from "./next.ts";
import { words } from "./words.ts";

interface Props {
  readonly next: Next;
  readonly nowMs: number;
  /** The organisation that is signed in: it is addressed, and others are named. */
  readonly reader: string | undefined;
  /** A sentence begins with it. */
  readonly isFirst?: boolean;
}

/** "Vendor B is to deliver by 12 May 2026, or the buyer may end the contract", without a full stop. */
export function NextStep({ next, nowMs, reader, isFirst = false }: Props) {
  const say = words();
  const { act, who, untilMs, otherwise } = next;
  // "decide_instead" says itself that somebody else was late.
  const late = isLate(next, nowMs) && act !== "decide_instead";
  const isOne = who.length < 2 && !isReader(next, reader);
  const actors = <Actors of={next} reader={reader} isFirst={isFirst} />;
  const clause = isPossible(next)
    ? say.may(actors, say.acts[act])
    : (late ? say.wasTo : say.isTo)(actors, isOne, say.acts[act]);
  return (
    <>
      {clause}
      {untilMs !== undefined && say.by(lastMoment(untilMs))}
      {otherwise && (late ? say.now : say.orElse)(say.otherwise[otherwise])}
    </>
  );
}

/** Whose turn it is. */
export function Actors({ of: next, reader, isFirst = false }: Omit<Props, "next" | "nowMs"> & { of: Next }) {
  const say = words();
  const { act, who } = next;
  const others = who.filter((oid) => oid !== reader).map((oid) => <Organisation key={oid} oid={oid} />);
  if (isReader(next, reader)) return <>{listed([isFirst ? say.youFirst : say.you, ...others])}</>;
  if (who.length > 0) return <>{listed(others)}</>;
  if (act === "answer_order") return <>{say.sellers}</>;
  return <>{act === "decide_instead" ? say.aRegulator : say.aRegistrar}</>;
}

function isReader({ who }: Next, reader: string | undefined): boolean {
  return reader !== undefined && who.includes(reader);
}
