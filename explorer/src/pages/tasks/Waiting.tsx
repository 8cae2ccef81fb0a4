import { isLate } from "../../ledger/deal/next.ts";
import { words as actWords } from "../../ledger/deal/words.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { lastMoment } from "../../time.ts";
import type { Gathered } from "./gather.ts";
import { words } from "./words.ts";

/** How much waits for the reader, and what comes first. */
export function Waiting({ of: { own, nowMs } }: { of: Pick<Gathered, "own" | "nowMs"> }) {
  const say = words();
  const late = own.filter(({ next }) => isLate(next, nowMs)).length;
  const first = own.find(({ next }) => !isLate(next, nowMs));
  return (
    <>
      {own.length === 0 ? say.nothing : say.waiting(own.length, late)}
      {first &&
        say.first(
          actWords().acts[first.next.act],
          first.title && <TitleName id={first.title} />,
          first.next.untilMs && lastMoment(first.next.untilMs),
        )}
    </>
  );
}
