import { listed } from "../../listed.ts";
import { Organisation } from "../NameLinks.tsx";
import { wordFor } from "../words.ts";
import type { Next } from "./next.ts";
import { words } from "./words.ts";

interface Props {
  readonly of: Next;
  /** The signed-in organisation, which appears as "you". */
  readonly reader: string | undefined;
  /** Set at the start of a sentence or cell. */
  readonly isFirst?: boolean;
}

/** The organisations, or the role, responsible for a task. */
export function Actors({ of: { actors, role }, reader, isFirst }: Props) {
  const say = words();
  if (actors.length === 0) return <>{wordFor(say.roles, role)}</>;
  const others = actors.filter((oid) => oid !== reader).map((oid) => <Organisation key={oid} oid={oid} />);
  const you = isFirst ? say.youFirst : say.you;
  return <>{listed(others.length < actors.length ? [you, ...others] : others)}</>;
}
