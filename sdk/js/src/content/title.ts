// The chain of title of a right, out of its proven history: who gave what to whom, and who held how much after that.
import {
  type Holder,
  RightEnforced,
  RightOpened,
  RightSeized,
  RightSurrendered,
  RightTransferred,
} from "../generated/messages.ts";
import type { HistoryEvent } from "../proof/bundle_facts.ts";
import { contentAs } from "../proof/subject.ts";
import { LedgerError } from "../values/problem.ts";
import type { Json } from "../wire/json_text.ts";
import type { MessageType } from "../wire/message.ts";
import { fromView } from "../wire/view.ts";
import type { Happened } from "./story_source.ts";

const wholePpm = 1_000_000;

export interface TitleChange {
  readonly step: "opened" | "transferred" | "surrendered" | "seized" | "enforced";
  /** Index of its entry in the log. */
  readonly entry: bigint;
  readonly timeMs?: bigint;
  /** By which the right was given. */
  readonly certificate?: string;
  /** Who gave. */
  readonly from?: string;
  readonly to: readonly Holder[];
  readonly ppm: number;
  /** Everybody who held the right then, by organisation. */
  readonly after: readonly Holder[];
}

/** `events` are those of right/<asset or product>/<H, U or O>, from the first on. */
export function chainOfTitle(events: readonly HistoryEvent[]): TitleChange[] {
  const table = new Map<string, number>();
  return events.map((event, seq) => {
    if (event.seq !== BigInt(seq)) throw contradiction(event, "is not the one after the event before it");
    const { certificate, from, to, ppm, step } = changeIn(event);
    const given = to.reduce((sum, holder) => sum + holder.ppm, 0);
    if ((step === "opened") !== (seq === 0))
      throw contradiction(event, "opens a right that is open, or does not");
    if (from !== undefined) take(table, from, ppm, event);
    for (const holder of to) table.set(holder.oid, (table.get(holder.oid) ?? 0) + holder.ppm);
    const after = [...table].sort(([a], [b]) => (a < b ? -1 : 1)).map(([oid, held]) => ({ oid, ppm: held }));
    const sum = after.reduce((all, holder) => all + holder.ppm, 0);
    if (given !== ppm || sum !== wholePpm) throw contradiction(event, "its shares do not sum to the whole");
    return {
      step,
      entry: event.entry,
      ...(event.timeMs !== undefined && { timeMs: event.timeMs }),
      ...(certificate !== undefined && { certificate }),
      ...(from !== undefined && { from }),
      to,
      ppm,
      after,
    };
  });
}

interface Change {
  readonly step: TitleChange["step"];
  readonly certificate?: string;
  readonly from?: string;
  readonly to: readonly Holder[];
  readonly ppm: number;
}

function changeIn(event: HistoryEvent): Change {
  const opened = contentAs(RightOpened, event.content);
  if (opened) return { step: "opened", certificate: opened.certificate, to: opened.holders, ppm: wholePpm };
  const transferred = contentAs(RightTransferred, event.content);
  if (transferred) return { step: "transferred", ...transferred };
  const surrendered = contentAs(RightSurrendered, event.content);
  if (surrendered) return { step: "surrendered", ...surrendered };
  const seized = contentAs(RightSeized, event.content);
  if (seized) return { step: "seized", ...seized };
  const enforced = contentAs(RightEnforced, event.content);
  if (enforced) return { step: "enforced", ...enforced };
  throw contradiction(event, "is not one of a right's history");
}

function take(table: Map<string, number>, oid: string, ppm: number, event: HistoryEvent): void {
  const left = (table.get(oid) ?? 0) - ppm;
  if (left < 0) throw contradiction(event, `${oid} gives more than it holds`);
  if (left > 0) table.set(oid, left);
  else table.delete(oid);
}

function contradiction(event: HistoryEvent, detail: string): LedgerError {
  return new LedgerError("E_PROOF", `event ${event.seq} ${detail}`);
}

const rightEffects: Readonly<Record<number, MessageType<object>>> = {
  808: RightOpened,
  1101: RightTransferred,
  1102: RightSurrendered,
  1303: RightEnforced,
  3307: RightSeized,
};

/** An event of a right in the form that chainOfTitle() takes. */
export function typedEvent({ seq, entry, type, fields }: Happened): HistoryEvent {
  const message = rightEffects[type];
  const bytes = new Uint8Array();
  const content = message ? { type: message, fields: fromView(message, fields as Json), bytes } : { bytes };
  return { seq: BigInt(seq), entry: BigInt(entry), type, content };
}
