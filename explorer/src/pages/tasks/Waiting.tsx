import { actionLabel } from "../../ledger/deal/words.ts";
import { TitleName } from "../../ledger/NameLinks.tsx";
import { lastMoment } from "../../time.ts";
import type { Gathered } from "./gather.ts";
import { words } from "./words.ts";

/** How much waits for the reader, and what comes first. */
export function Waiting({ of: { own } }: { of: Pick<Gathered, "own"> }) {
  const say = words();
  const late = own.filter(({ next }) => next.overdue).length;
  const first = own.find(({ next }) => !next.overdue);
  return (
    <>
      {own.length === 0 ? say.nothing : say.waiting(own.length, late)}
      {first &&
        say.first(
          actionLabel(first.next.action),
          first.title && <TitleName id={first.title} />,
          first.next.due_ms && lastMoment(Number(first.next.due_ms)),
        )}
    </>
  );
}
